# Debian's ZooKeeper, and a client that uses kazoo: `apt-get install zookeeper libslf4j-java python3-kazoo`.
programs:
  Zk:
    command: >-
      host=${{ host }}; echo ${host#z} >${{ data }}/myid;
      exec java -Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Dzookeeper.forceSync=$FORCE_SYNC
      -cp /usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar
      org.apache.zookeeper.server.quorum.QuorumPeerMain ${{ dir }}/zoo.cfg
    env: { FORCE_SYNC: "yes" }
    files:
      zoo.cfg: |
        dataDir=${{ data }}
        clientPort=2181
        tickTime=500
        initLimit=20
        syncLimit=5
        admin.enableServer=false
        quorumListenOnAllIPs=true
        server.1=z1:2888:3888
        server.2=z2:2888:3888
        server.3=z3:2888:3888
    states:
      leader: leading - broadcast
      follower: following - broadcast
      looking: "Peer state changed: looking"
    formed-by: used
    standing: { leader: leads, looking: seeks }
    workload:
      model: set
      adapter: Adapter
      every: 300ms
      catch-up: 2s
      operations:
        add: { http: "POST /${{ server }}/${{ value }}", failed: 503 }
        read: { http: "GET /${{ server }}", failed: 503 }
  Adapter:
    { command: /usr/bin/python3 zookeeper-adapter.py, http: 8080, states: { ready: listening } }
  Connect:
    { command: '/usr/bin/python3 -c "import kazoo.client as k; k.KazooClient(''z1'').start()"' }
hosts:
  "z[1:3]": { roles: Zk }
  c1: {}
stages:
  # The first session creates the log. If a power failure empties that, a server does not even start (ZOOKEEPER-2332).
  used:
    - { expect: { count: follower Zk, is: 2 }, within: 1m }
    - { host: c1, run: Connect, within: 1m }
    - { wait: 1s }
