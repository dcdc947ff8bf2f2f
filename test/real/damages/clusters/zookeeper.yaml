# The server with the highest id leads an ensemble without data.
plugins: [zookeeper]
hosts: [first, heir, third]
conf:
  zoo.cfg:
    dataDir: /root/zookeeper
    server.1: third:2888:3888
    server.2: heir:2888:3888
    server.3: first:2888:3888
