# yaml-language-server: $schema=../../schemas/scenario.json
# Parts 1 and 2 of the textbook's lab: install, start, check and stop ZooKeeper on three hosts.
name: install, start and stop a ZooKeeper ensemble
cluster: ./cluster.yaml
start: bare # machines and a JDK; nothing is installed, nothing runs
timeline:
  - name: (1) install and configure ZooKeeper
    lesson:
      text: |
        ZooKeeper keeps a small tree of data on several servers, which together are an ensemble. You install it
        on m1, and copy it to m2 and m3.

        All servers get the same `zoo.cfg`. `dataDir` is the directory for their data, and must exist. Each line
        `server.N=host:2888:3888` names a member, with one port for following the leader and one for elections.
        Only the file `myid` in `dataDir` differs: it tells a server which `N` it is. `/etc/profile` only puts
        the commands on the `PATH`; ZooKeeper reads no setting from it.
      zh:
        name: (1) 安装并配置 ZooKeeper
        text: |
          ZooKeeper 在多台服务器上保存同一棵小小的数据树，这些服务器组成一个集群。先在 m1 上安装，再复制到 m2 和 m3。

          所有服务器使用同一份 `zoo.cfg`。`dataDir` 是数据目录，必须事先创建。每一行 `server.N=主机:2888:3888` 列出一个成员，前一个端口用于跟随 Leader，后一个用于选举。各服务器唯一不同的是 `dataDir` 中的 `myid` 文件，它说明本机是哪个 `N`。`/etc/profile` 只是把命令加入 `PATH`，ZooKeeper 不会从中读取任何配置。
      done:
        - {
            file: /root/zookeeper-3.8.4/conf/zoo.cfg,
            host: all,
            contains: dataDir=/root/zookeeper-3.8.4/data,
          }
        - { file: /root/zookeeper-3.8.4/conf/zoo.cfg, host: all, contains: server.3= }
        - { file: /root/zookeeper-3.8.4/data/myid, host: m1, contains: "1" }
        - { file: /root/zookeeper-3.8.4/data/myid, host: m2, contains: "2" }
        - { file: /root/zookeeper-3.8.4/data/myid, host: m3, contains: "3" }
    steps:
      - host: m1
        run: |
          wget https://mirrors.tuna.tsinghua.edu.cn/apache/zookeeper/zookeeper-3.8.4/apache-zookeeper-3.8.4-bin.tar.gz
          tar -zxvf apache-zookeeper-3.8.4-bin.tar.gz
          mv apache-zookeeper-3.8.4-bin zookeeper-3.8.4
          cp /root/zookeeper-3.8.4/conf/zoo_sample.cfg /root/zookeeper-3.8.4/conf/zoo.cfg
      - host: m1
        run: mkdir -p /root/zookeeper-3.8.4/data
        differs: A5 - the chapter never makes the data directory; `echo 1 >>` would fail
      - write: zoo.cfg # what the reader does in an editor
        host: m1
        from: conf
        differs: A4 - the chapter puts dataDir into /etc/profile, where ZooKeeper never reads it
      - write: /etc/profile
        host: m1
        append: |
          export ZK_HOME=/root/zookeeper-3.8.4
          export PATH=$PATH:$ZK_HOME/bin
      - host: m1
        run: |
          scp -r /root/zookeeper-3.8.4 m2:/root
          scp -r /root/zookeeper-3.8.4 m3:/root
          scp -r /etc/profile m2:/etc
          scp -r /etc/profile m3:/etc
      - { host: all, run: source /etc/profile }
      - { host: m1, run: echo 1 >> /root/zookeeper-3.8.4/data/myid }
      - { host: m2, run: echo 2 >> /root/zookeeper-3.8.4/data/myid }
      - { host: m3, run: echo 3 >> /root/zookeeper-3.8.4/data/myid }

  - name: (2) the ensemble alone
    lesson:
      text: |
        Start the servers one by one, and watch the picture of the hosts. The first server keeps looking for a
        leader, because one of three is no majority. A moment after the second one has started, they elect one;
        time passes only while a command runs, or while you wait. The third finds a leader, and follows it.

        `STARTED` only says that the process is there. `zkServer.sh status` tells whether it serves: look for
        one `Mode: leader` and two `Mode: follower`. In `jps`, a server is called `QuorumPeerMain`. At the end,
        stop all three.
      zh:
        name: (2) 单独运行 ZooKeeper 集群
        text: |
          逐台启动服务器，同时观察主机示意图。第一台会一直寻找 Leader，因为三台中的一台不构成多数。第二台启动片刻之后，两台就会选出 Leader；只有命令运行或等待时，时间才会前进。第三台发现已经有 Leader，于是跟随它。

          `STARTED` 只说明进程还在。是否在提供服务，要看 `zkServer.sh status`：应当有一台显示 `Mode: leader`，两台显示 `Mode: follower`。在 `jps` 中，服务器的名称是 `QuorumPeerMain`。最后把三台都停掉。
      done:
        - { event: zookeeper/elected }
        - { process: QuorumPeerMain, is: gone }
    steps:
      - host: all
        run: zkServer.sh start
        expect:
          output: |
            ZooKeeper JMX enabled by default
            Using config: /root/zookeeper-3.8.4/bin/../conf/zoo.cfg
            Starting zookeeper ... STARTED
      - expect:
          - { count: leader QuorumPeerMain, is: 1 }
          - { count: follower QuorumPeerMain, is: 2 }
        within: 5s
      - transcript: | # pasted from the chapter; `quorate run -u` writes the output anew
          root@m1:~# zkServer.sh status
          ZooKeeper JMX enabled by default
          Using config: /root/zookeeper-3.8.4/bin/../conf/zoo.cfg
          Client port found: 2181. Client address: localhost. Client SSL: false.
          Mode: <leader|follower>
          root@m2:~# zkServer.sh status
          ...
          Mode: <leader|follower>
          root@m3:~# zkServer.sh status
          ...
          Mode: <leader|follower>
      - host: all
        run: jps
        expect: { lines: [<pid> QuorumPeerMain, <pid> Jps] }
      - host: all
        run: zkServer.sh stop
        expect:
          output: |
            ZooKeeper JMX enabled by default
            Using config: /root/zookeeper-3.8.4/bin/../conf/zoo.cfg
            Stopping zookeeper ... STOPPED
      - expect: { process: QuorumPeerMain, is: gone }
        within: 5s
