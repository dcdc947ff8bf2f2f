sudo apt-get install -y redis-server
# The package starts a server, which the tests do not use.
sudo systemctl stop redis-server
