sudo apt-get install -y etcd-server etcd-client
# The package starts a server, which the tests do not use.
sudo systemctl stop etcd
