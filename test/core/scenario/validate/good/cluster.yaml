name: ensemble
hosts: [m1, m2, m3]
conf:
  zoo.cfg:
    dataDir: /root/data
    server.1: m1:2888:3888
    server.2: m2:2888:3888
    server.3: m3:2888:3888
