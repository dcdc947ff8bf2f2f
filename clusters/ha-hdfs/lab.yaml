# yaml-language-server: $schema=../../schemas/scenario.json
# The textbook's lab: install ZooKeeper, install HDFS with two NameNodes, and fail over. The
# commands come from the book. Where they would not work, `differs` explains why.
name: set up HDFS with two NameNodes and fail over
cluster: ./cluster.yaml
start: bare # machines, a JDK and Hadoop 3.3.6; nothing is configured, nothing runs
timeline:
  - name: (1) install and configure ZooKeeper
    lesson:
      text: |
        HDFS will have two NameNodes, and ZooKeeper decides which of them is active. So ZooKeeper comes first:
        unpack it on m1, configure it, and copy it to m2 and m3. Each server then gets its own number, in the
        file `myid`.

        Two things differ from the book. Create the directory `data`, or `echo 1 >> …/data/myid` fails. And set
        `dataDir` in `zoo.cfg`: in `/etc/profile` it is only a shell variable, so ZooKeeper would look for
        `myid` in `/tmp/zookeeper`, and not start.
      zh:
        name: (1) 安装并配置 ZooKeeper
        text: |
          HDFS 将有两个 NameNode，由 ZooKeeper 决定哪一个是 Active。所以先安装 ZooKeeper：在 m1 上解压并配置，再复制到 m2 和 m3。然后在每台服务器的 `myid` 文件中写入各自的编号。

          有两处与教材不同。要先创建 `data` 目录，否则 `echo 1 >> …/data/myid` 会报错。`dataDir` 要写在 `zoo.cfg` 中：写在 `/etc/profile` 里只是一个 shell 变量，ZooKeeper 会到 `/tmp/zookeeper` 下查找 `myid`，导致启动失败。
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
        shows: [A1, A2]
      - host: m1
        run: mkdir -p /root/zookeeper-3.8.4/data
        differs: A5 - the chapter never makes the data directory; `echo 1 >>` would fail
      - write: zoo.cfg # what the reader does in an editor
        host: m1
        from: conf
        shows: A3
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
        shows: A6
      - { host: all, run: source /etc/profile }
      - { host: m1, run: echo 1 >> /root/zookeeper-3.8.4/data/myid }
      - { host: m2, run: echo 2 >> /root/zookeeper-3.8.4/data/myid }
      - { host: m3, run: echo 3 >> /root/zookeeper-3.8.4/data/myid }

  - name: (2) the ensemble alone
    lesson:
      text: |
        Try ZooKeeper before HDFS depends on it. The three servers elect a leader, and the other two follow it.
        They decide by majority, so one server may fail. A fourth server would not change that.

        In the output of `zkServer.sh status`, look for one `Mode: leader` and two `Mode: follower`. Then stop
        all three.
      zh:
        name: (2) 单独运行 ZooKeeper 集群
        text: |
          在 HDFS 用到 ZooKeeper 之前，先单独试一试。三台服务器选举出一个 Leader，其余两台为 Follower。选举遵循多数原则，因此允许一台发生故障；增加到四台，允许故障的仍然只有一台。

          在 `zkServer.sh status` 的输出中，应当有一台显示 `Mode: leader`，两台显示 `Mode: follower`。然后把三台都停掉。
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
        shows: A7
      - expect:
          - { count: leader QuorumPeerMain, is: 1 }
          - { count: follower QuorumPeerMain, is: 2 }
        within: 5s
      - transcript: | # pasted from the chapter; any of the three may lead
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
        shows: A8
      - host: all
        run: zkServer.sh stop
        expect: { output: { contains: Stopping zookeeper ... STOPPED } }
        shows: A9

  - name: (3) configure HA-HDFS
    lesson:
      text: |
        Write four files on m1, and copy them to the other hosts. Read them in the editor: clients use the name
        `hdfs-cluster`, which stands for two NameNodes, nn1 on m1 and nn2 on m2. Three JournalNodes store every
        change, so that the standby can follow. `ha.zookeeper.quorum` says where the election takes place.

        `hadoop-env.sh` names the user of each daemon. It belongs in `etc/hadoop`. The book edits one in `sbin`,
        which nothing reads, and `start-dfs.sh` then refuses to start the new daemons.
      zh:
        name: (3) 配置 HA-HDFS
        text: |
          在 m1 上编写四个文件，再分发到其他主机。请在编辑器中读一读：客户端使用逻辑名称 `hdfs-cluster`，它对应两个 NameNode，即 m1 上的 nn1 和 m2 上的 nn2。每次修改都保存在三个 JournalNode 上，Standby 由此保持同步。`ha.zookeeper.quorum` 指明在哪里进行选举。

          `hadoop-env.sh` 指定每个守护进程的用户，它应当位于 `etc/hadoop`。教材修改的是 `sbin` 下的同名文件，没有程序会读取它，`start-dfs.sh` 因此会拒绝启动新增的守护进程。
      done:
        - {
            file: /root/hadoop-3.3.6/etc/hadoop/core-site.xml,
            host: all,
            contains: ha.zookeeper.quorum,
          }
        - { file: /root/hadoop-3.3.6/etc/hadoop/hdfs-site.xml, host: all, contains: "qjournal://" }
        - {
            file: /root/hadoop-3.3.6/etc/hadoop/hadoop-env.sh,
            host: m1,
            contains: HDFS_JOURNALNODE_USER=,
          }
        - { file: /root/hadoop-3.3.6/etc/hadoop/hadoop-env.sh, host: m1, contains: HDFS_ZKFC_USER= }
        - { file: /root/hadoop-3.3.6/etc/hadoop/workers, host: m1, contains: m3 }
    steps:
      - { host: all, run: rm -rf /root/hdfs /root/hadoop-3.3.6/logs }
      - write: [core-site.xml, hdfs-site.xml, hadoop-env.sh, workers]
        host: m1
        from: conf # each to the place where its owner looks for it
        differs: A6 - hadoop-env.sh stands in etc/hadoop; in sbin, as printed, nobody reads it
      - host: m1
        run: |
          scp -r /root/hadoop-3.3.6/etc/hadoop root@m2:/root/hadoop-3.3.6/etc/
          scp -r /root/hadoop-3.3.6/etc/hadoop root@m3:/root/hadoop-3.3.6/etc/

  - name: (4) first start
    lesson:
      text: |
        The order matters, because each command needs the result of earlier ones. `-formatZK` creates the node
        `/hadoop-ha/hdfs-cluster` in ZooKeeper. The JournalNodes must run before `-format`, which writes an
        empty file system to m1 and to each of them.

        `start-dfs.sh` starts all daemons. Watch the NameNode on m2: it exits at once, because it has no copy of
        the file system yet. `-bootstrapStandby` fetches one from m1. After that, one NameNode is active and one
        is standby.
      zh:
        name: (4) 首次启动
        text: |
          后面的命令依赖前面命令的结果，因此必须按顺序执行。`-formatZK` 在 ZooKeeper 中创建节点 `/hadoop-ha/hdfs-cluster`。JournalNode 必须先于 `-format` 启动，因为这条命令要在 m1 和每个 JournalNode 上创建空的文件系统。

          `start-dfs.sh` 启动所有守护进程。注意 m2 上的 NameNode：它还没有文件系统的副本，所以会立即退出。`-bootstrapStandby` 从 m1 复制一份。此后，两个 NameNode 一个是 Active，一个是 Standby。
      done:
        - { count: active NameNode, is: 1 }
        - { count: standby NameNode, is: 1 }
    steps:
      - { host: all, run: zkServer.sh start }
      - expect: { count: leader QuorumPeerMain, is: 1 }
        within: 10s
      - host: m1
        run: hdfs zkfc -formatZK
        expect:
          stderr:
            contains:
              - "WARNING: /root/hadoop-3.3.6/logs does not exist. Creating."
              - Successfully created /hadoop-ha/hdfs-cluster in ZK.
        shows: A10
      - { expect: { znode: /hadoop-ha/hdfs-cluster, exists: true } }
      - { host: m1, run: hdfs --daemon start journalnode, expect: { output: "" } }
      - host: [m2, m3]
        run: hdfs --daemon start journalnode
        expect:
          output: |
            WARNING: /root/hadoop-3.3.6/logs does not exist. Creating.
        shows: A11
      - host: m1
        run: hdfs namenode -format
        expect:
          stderr:
            contains: Storage directory /root/hdfs/namenode has been successfully formatted.
        shows: A12
      - host: m1
        run: start-dfs.sh
        expect:
          stdout: |
            Starting namenodes on [m1 m2]
            ...
            Starting datanodes
            ...
            Starting journal nodes [m1 m2 m3]
            ...
            Starting ZK Failover Controllers on NN hosts [m1 m2]
            ...
      - expect: { process: NameNode, host: m2, is: gone }
        within: 10s
        differs: A13 - start-dfs.sh also starts nn2, which dies, for it is not formatted yet
      - host: m2
        run: hdfs namenode -bootstrapStandby
        expect:
          output:
            contains: "About to bootstrap Standby ID nn2 from:"
        shows: A14
      - { host: m2, run: hdfs --daemon start namenode }
      - expect:
          - { count: active NameNode, is: 1 }
          - { count: standby NameNode, is: 1 }
        within: 15s
        shows: A15

  - name: (5) stop, and start again
    lesson:
      text: |
        Formatting is needed only once. From now on, two commands start everything: `zkServer.sh start` on each
        host, then `start-dfs.sh`. Stop the cluster, and try it.

        `jps` shows six programs on m1 and m2. `DFSZKFailoverController` is the one that watches the NameNode on
        its host, and competes for the lock in ZooKeeper. m3 has neither of the two. Either NameNode can be
        active now: it depends on which controller is faster.
      zh:
        name: (5) 停止并再次启动
        text: |
          格式化只需要做一次。以后启动集群只要两条命令：在每台主机上执行 `zkServer.sh start`，再执行 `start-dfs.sh`。先停止集群，然后试一试。

          `jps` 在 m1 和 m2 上各显示六个进程。其中 `DFSZKFailoverController` 监控本机的 NameNode，并争夺 ZooKeeper 中的锁；m3 上没有这两个进程。现在两个 NameNode 都可能成为 Active，取决于哪个控制器更快。
      done:
        - { event: process/started, program: DFSZKFailoverController, times: at least 4 }
        - { count: active NameNode, is: 1 }
        - { count: standby NameNode, is: 1 }
    steps:
      - host: m1
        run: stop-dfs.sh
        expect:
          stdout: |
            Stopping namenodes on [m1 m2]
            Stopping datanodes
            Stopping journal nodes [m1 m2 m3]
            Stopping ZK Failover Controllers on NN hosts [m1 m2]
        shows: A16
      - { host: all, run: zkServer.sh stop }
      - { host: all, run: zkServer.sh start }
      - { host: m1, run: start-dfs.sh, shows: A17 }
      - host: [m1, m2]
        run: jps
        expect: # the order of jps is arbitrary: a set of lines
          lines:
            - <pid> Jps
            - <pid> DataNode
            - <pid> QuorumPeerMain
            - <pid> DFSZKFailoverController
            - <pid> NameNode
            - <pid> JournalNode
        shows: [A18, A25]
      - host: m3
        run: jps
        expect: { lines: [<pid> DataNode, <pid> JournalNode, <pid> Jps, <pid> QuorumPeerMain] }

  - name: (6) the standby takes over
    lesson:
      text: |
        Ask both NameNodes for their state, and stop the active one. Watch the lock in the picture of the hosts:
        the controller beside the stopped NameNode gives it up, the other one takes it, fences the old NameNode,
        and makes its own active. That takes a few seconds. If it still says `standby`, ask again.

        `Connection refused` for the stopped NameNode is expected. Start it again: it comes back as the standby,
        and the other one stays active.

        Then open [the Calls view](#calls), and read on from the line that stops the NameNode. The health check
        `getServiceStatus` fails. The other controller hears `NodeDeleted`, and wins the election with `create`. It fences
        the old NameNode, and calls `transitionToActive`. Before that call returns, the new NameNode recovers the edit
        log from the JournalNodes, beginning with `getJournalState` and `newEpoch`.
      zh:
        name: (6) 备用节点接管
        text: |
          先查询两个 NameNode 的状态，再停掉 Active 的那个。注意主机示意图中的锁：被停掉的 NameNode 旁边的控制器释放锁，另一个控制器获得锁，隔离原来的 NameNode，再让本机的 NameNode 成为 Active。这需要几秒钟；如果仍然显示 `standby`，请再查询一次。

          查询已停止的 NameNode 时出现 `Connection refused` 是正常现象。重新启动它：它会成为 Standby，另一个仍然是 Active。

          然后打开[“调用”视图](#calls)，从停止 NameNode 的那一行往下看。健康检查 `getServiceStatus` 失败。另一个控制器收到 `NodeDeleted`，用 `create` 赢得选举，隔离原来的 NameNode，再调用 `transitionToActive`。这个调用返回之前，新的 NameNode 先从 JournalNode 恢复编辑日志，最先发出的是 `getJournalState` 和 `newEpoch`。
      done:
        - { role: NameNode, host: new, is: active }
        - { role: NameNode, host: old, is: standby }
    steps:
      - expect: { count: active NameNode, is: 1 }
        within: 15s
      - let: { old: active NameNode, new: standby NameNode }
        differs: A19 - after a restart either NameNode may win; the chapter saw nn1
      - transcript: |
          root@m1:~# hdfs haadmin -getServiceState ${{ old.id }}
          active
          root@m1:~# hdfs haadmin -getServiceState ${{ new.id }}
          standby
        as: healthy
        shows: A20
      - { host: old, run: hdfs --daemon stop namenode, as: stop, shows: A21 }
      - host: old
        run: jps
        expect:
          lines:
            - <pid> Jps
            - <pid> DataNode
            - <pid> QuorumPeerMain
            - <pid> DFSZKFailoverController
            - <pid> JournalNode
      - host: m1
        run: hdfs haadmin -getServiceState ${{ old.id }}
        exit: 255
        expect:
          output: |
            <time> INFO ipc.Client: Retrying connect to server: ${{ old.host }}/<ip>:9000. Already tried 0 time(s); retry policy is RetryUpToMaximumCountWithFixedSleep(maxRetries=1, sleepTime=1000 MILLISECONDS)
            Operation failed: Call From m1/192.168.0.2 to ${{ old.host }}:9000 failed on connection exception: java.net.ConnectException: Connection refused; For more details see:  http://wiki.apache.org/hadoop/ConnectionRefused
        differs: A22 - the chapter's machine calls itself 0003/0.0.0.3; here m1 is m1
      - host: m1
        run: hdfs haadmin -getServiceState ${{ new.id }}
        expect: active
        within: 8s
        since: stop
      # Not at once, as the chapter has it: the old one is fenced first.
      - expect: { measure: hdfs-ha.without-active, since: healthy, is: 1s..8s }
        differs: A23 - the other one takes over after seconds, not at once
      - { host: old, run: hdfs --daemon start namenode }
      - expect: { role: NameNode, host: old, is: standby }
        within: 15s
        shows: A24
      - { expect: { role: NameNode, host: new, is: active }, for: 30s }
