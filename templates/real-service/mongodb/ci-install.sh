# Ubuntu has no MongoDB package, so add MongoDB's repository.
key=/usr/share/keyrings/mongodb-server-8.0.asc
sudo curl -fsSL -o "$key" https://pgp.mongodb.com/server-8.0.asc
echo "deb [signed-by=$key] https://repo.mongodb.org/apt/ubuntu noble/mongodb-org/8.0 multiverse" |
  sudo tee /etc/apt/sources.list.d/mongodb-org-8.0.list
sudo apt-get update
sudo apt-get install -y mongodb-org-server python3-venv
python3 -m venv "$RUNNER_TEMP/venv"
"$RUNNER_TEMP/venv/bin/pip" install pymongo
echo "$RUNNER_TEMP/venv/bin" >> "$GITHUB_PATH"
