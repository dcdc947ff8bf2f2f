sudo apt-get install -y postgresql-16
# The package starts a server, which the tests do not use.
sudo systemctl stop postgresql
