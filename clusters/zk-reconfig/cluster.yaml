# yaml-language-server: $schema=../../schemas/cluster.json
# Three servers whose membership can change at run time, and two that will join. Each new server is
# configured with the three and itself. skipACL allows every client to reconfigure.
name: zk-reconfig
plugins: [zookeeper]
hosts:
  m1: {}
  m2: {}
  m3: {}
  m4: { conf: { zoo.cfg: { server.4: m4:2888:3888 } } }
  m5: { conf: { zoo.cfg: { server.5: m5:2888:3888 } } }
conf:
  zoo.cfg:
    dataDir: /root/zookeeper-3.8.4/data
    reconfigEnabled: true
    skipACL: yes
    server.1: m1:2888:3888
    server.2: m2:2888:3888
    server.3: m3:2888:3888
