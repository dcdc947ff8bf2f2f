# yaml-language-server: $schema=../../schemas/scenario.json
# The textbook's lab exactly as printed, and where it fails: the directory for `echo 1 >>` does
# not exist; ZooKeeper looks for its ID in /tmp/zookeeper, because dataDir is set in
# /etc/profile; start-dfs.sh refuses to run as root, because the users are set in
# sbin/hadoop-env.sh. Each matrix cell fixes one more mistake. With all three fixed, two
# differences remain: nn2 exits at the first start-dfs.sh, and either NameNode can be active at
# the end.
name: the textbook's lab as printed, with its mistakes fixed one at a time
cluster: ./cluster.yaml # for its texts of core-site.xml and hdfs-site.xml, which are the chapter's
start: bare
matrix:
  mended:
    - name: nothing
      directory: "true"
      zoo-cfg: "#"
      env: sbin
      stops: myid
    - name: the data directory
      directory: mkdir /root/zookeeper-3.8.4/data
      zoo-cfg: "#"
      env: sbin
      stops: start-zk
    - name: and zoo.cfg
      directory: mkdir /root/zookeeper-3.8.4/data
      zoo-cfg: dataDir=/root/zookeeper-3.8.4/data
      env: sbin
      stops: start-dfs
    - name: and hadoop-env.sh
      directory: mkdir /root/zookeeper-3.8.4/data
      zoo-cfg: dataDir=/root/zookeeper-3.8.4/data
      env: etc/hadoop
      stops: expectation # which none does any more
fails:
  by: ${{ matrix.mended.stops }}
  when: { mended: [nothing, the data directory, and zoo.cfg] }
timeline:
  - name: what the chapter before has left
    steps:
      - { write: workers, host: all, from: conf }
      - write: /root/hadoop-3.3.6/etc/hadoop/hadoop-env.sh
        host: all
        append: |
          export HDFS_NAMENODE_USER="root"
          export HDFS_DATANODE_USER="root"

  - name: (1) install and configure ZooKeeper
    steps:
      - host: m1
        run: |
          wget https://mirrors.tuna.tsinghua.edu.cn/apache/zookeeper/zookeeper-3.8.4/apache-zookeeper-3.8.4-bin.tar.gz
          tar -zxvf apache-zookeeper-3.8.4-bin.tar.gz
          mv apache-zookeeper-3.8.4-bin zookeeper-3.8.4
          cp /root/zookeeper-3.8.4/conf/zoo_sample.cfg /root/zookeeper-3.8.4/conf/zoo.cfg
      - { host: m1, run: "${{ matrix.mended.directory }}" }
      - write: /root/zookeeper-3.8.4/conf/zoo.cfg
        host: m1
        append: |
          ${{ matrix.mended.zoo-cfg }}
          server.1=m1:2888:3888
          server.2=m2:2888:3888
          server.3=m3:2888:3888
      - write: /etc/profile
        host: m1
        append: |
          dataDir=/root/zookeeper-3.8.4/data
          export ZK_HOME=/root/zookeeper-3.8.4
          export PATH=$PATH:$ZK_HOME/bin
      - host: m1
        run: |
          scp -r /root/zookeeper-3.8.4 m2:/root
          scp -r /root/zookeeper-3.8.4 m3:/root
          scp -r /etc/profile m2:/etc
          scp -r /etc/profile m3:/etc
      - { host: all, run: source /etc/profile }
      - steps:
          - { host: m1, run: echo 1 >> /root/zookeeper-3.8.4/data/myid }
          - { host: m2, run: echo 2 >> /root/zookeeper-3.8.4/data/myid }
          - { host: m3, run: echo 3 >> /root/zookeeper-3.8.4/data/myid }
        name: myid
        shows: A5

  - name: (2) the ensemble alone
    steps:
      - host: all
        run: zkServer.sh start
        as: start-zk
        shows: A4
        note: without myid the server ends in an instant; its log says why
      - host: all
        run: zkServer.sh status
        within: 5s
        expect: { stdout: { matches: "Mode: (leader|follower)" } }
      - { host: all, run: zkServer.sh stop }

  - name: (3) configure HA-HDFS
    steps:
      - { host: all, run: rm -rf /root/hdfs /root/hadoop-3.3.6/logs }
      - { write: [core-site.xml, hdfs-site.xml], host: m1, from: conf }
      - write: /root/hadoop-3.3.6/${{ matrix.mended.env }}/hadoop-env.sh
        host: m1
        append: |
          HDFS_ZKFC_USER="root"
          HDFS_JOURNALNODE_USER="root"
      - host: m1
        run: |
          scp -r /root/hadoop-3.3.6/etc/hadoop root@m2:/root/hadoop-3.3.6/etc/
          scp -r /root/hadoop-3.3.6/etc/hadoop root@m3:/root/hadoop-3.3.6/etc/

  - name: (4) first start
    steps:
      - { host: all, run: zkServer.sh start }
      - { host: m1, run: hdfs zkfc -formatZK }
      - { host: all, run: hdfs --daemon start journalnode }
      - { host: m1, run: hdfs namenode -format }
      - { host: m1, run: start-dfs.sh, as: start-dfs, shows: A6 }
      - expect: { process: NameNode, host: m2, is: gone }
        within: 10s
        shows: A13
      - { host: m2, run: hdfs namenode -bootstrapStandby }
      - { host: m2, run: hdfs --daemon start namenode }

  - name: (5) start again
    steps:
      - { host: m1, run: stop-dfs.sh }
      - { host: all, run: zkServer.sh stop }
      - { host: all, run: zkServer.sh start }
      - { host: m1, run: start-dfs.sh }
      - host: m1
        run: jps
        expect:
          lines:
            - <pid> Jps
            - <pid> DataNode
            - <pid> QuorumPeerMain
            - <pid> DFSZKFailoverController
            - <pid> NameNode
            - <pid> JournalNode

  - name: (6) the failover
    steps:
      - host: m1
        run: hdfs haadmin -getServiceState nn1
        expect: <active|standby>
        differs: A19 - the chapter saw nn1 active; whoever is first to create the lock is
      - { host: m1, run: hdfs --daemon stop namenode, as: stop }
      - { host: m1, run: hdfs haadmin -getServiceState nn1, exit: 255 }
      - host: m1
        run: hdfs haadmin -getServiceState nn2
        expect: active
        within: 8s
        since: stop
