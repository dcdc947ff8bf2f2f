# yaml-language-server: $schema=../../schemas/scenario.json
# Demonstrates the textbook's chapter on YARN: two ResourceManagers elect an active one and keep
# their state in ZooKeeper, and a job keeps running when the one it was submitted to fails. Where
# the chapter is wrong, `differs` describes the real behaviour.
name: a YARN job survives a ResourceManager failover
cluster: ./cluster.yaml
start: formatted # HDFS has its namespace; nothing runs
timeline:
  - name: (1) start HDFS, then YARN
    lesson:
      text: |
        Everything is installed and configured. YARN needs ZooKeeper for its election and HDFS for the files of
        jobs, so those two start first. `start-yarn.sh` then starts a ResourceManager on m1 and on m2, and a
        NodeManager on each host.

        One ResourceManager becomes active. Unlike a NameNode, it needs no failover controller: it takes part in
        the election itself. Wait until all three NodeManagers have registered. One that asked too early tries
        again after 15 to 45 s.
      zh:
        name: (1) 先启动 HDFS，再启动 YARN
        text: |
          软件都已安装并配置好。YARN 用 ZooKeeper 进行选举，用 HDFS 保存作业的文件，所以先启动这两者。随后 `start-yarn.sh` 在 m1 和 m2 上各启动一个 ResourceManager，并在每台主机上启动一个 NodeManager。

          其中一个 ResourceManager 成为 Active。与 NameNode 不同，它不需要故障转移控制器，而是自己参加选举。请等到三个 NodeManager 全部注册；请求得太早的节点要过 15 到 45 秒才会重试。
      done:
        - { count: active ResourceManager, is: 1 }
        - { count: standby ResourceManager, is: 1 }
        - { count: active NameNode, is: 1 }
        - { count: registered NodeManager, is: 3 }
    steps:
      - { host: all, run: zkServer.sh start }
      - { host: m1, run: start-dfs.sh }
      - host: m1
        run: start-yarn.sh
        expect:
          stdout: |
            Starting resourcemanagers on [ m1 m2]
            Starting nodemanagers
        shows: B41
      - expect:
          - { count: active ResourceManager, is: 1 }
          - { count: standby ResourceManager, is: 1 }
          - { count: active NameNode, is: 1 }
        within: 30s
      - expect: { count: registered NodeManager, is: 3 }
        within: 95s
        note: a node that asks before one is active waits 15 to 45 s
      - host: m3
        run: jps
        expect:
          lines:
            - <pid> DataNode
            - <pid> JournalNode
            - <pid> Jps
            - <pid> NodeManager
            - <pid> QuorumPeerMain
        differs: B31 - MasterHADaemon and a ZKFailoverController of YARN exist in the design only
      - let: { chief: active ResourceManager, deputy: standby ResourceManager }

  - name: (2) what ZooKeeper knows
    lesson:
      text: |
        The election has two znodes. `ActiveStandbyElectorLock` is ephemeral: it disappears with the session of
        its owner, and the standby watches it. `ActiveBreadCrumb` is persistent, and names the last active
        ResourceManager: look for `rm1` or `rm2` in its bytes.

        Below `/rmstore`, the active ResourceManager stores its applications, in `RMAppRoot`. That is how its
        successor will know them. Compare the breadcrumb with what `yarn rmadmin` says.
      zh:
        name: (2) ZooKeeper 里有什么
        text: |
          选举用到两个 znode。`ActiveStandbyElectorLock` 是临时节点，随持有者的会话一起消失，Standby 监听的就是它。`ActiveBreadCrumb` 是持久节点，记录最近一个 Active ResourceManager：请在它的内容中找 `rm1` 或 `rm2`。

          Active ResourceManager 把应用保存在 `/rmstore` 下的 `RMAppRoot` 中，接任者由此得知有哪些应用。请把 `ActiveBreadCrumb` 的内容与 `yarn rmadmin` 的输出对照一下。
      done:
        - { event: process/started, program: zkCli.sh }
        - { event: process/exited, program: RMAdminCLI, code: 0 }
    steps:
      - host: m1
        run: zkCli.sh get /yarn-leader-election/appcluster-yarn/ActiveBreadCrumb
        expect: { stdout: { contains: [appcluster-yarn, "${{ chief.id }}"] } }
        shows: B25
      - host: m1
        run: zkCli.sh ls /yarn-leader-election/appcluster-yarn
        expect: { stdout: { contains: "[ActiveBreadCrumb, ActiveStandbyElectorLock]" } }
        differs: B21 - the ephemeral node is the lock, and the breadcrumb is persistent
      - host: m1
        run: zkCli.sh ls /rmstore/ZKRMStateRoot
        expect:
          stdout:
            contains: >-
              [AMRMTokenSecretManagerRoot, EpochNode, ProxyCARoot, RMAppRoot, RMDTSecretManagerRoot,
              RMVersionNode, ReservationSystemRoot]
        differs: B27 - two of the seven are new in Hadoop 3
      - host: m3
        run: yarn rmadmin -getAllServiceState
        expect: { stdout: { contains: ["m1:8033", "m2:8033", active, standby] } }

  - name: (3) a job, and the failover of its ResourceManager
    lesson:
      text: |
        Store a small text for the next section, and start a job in the background whose tasks sleep for a
        minute. While it runs, stop the active ResourceManager. The other one gets the lock, and reads the job
        from ZooKeeper.

        The tasks never stop, because NodeManagers run them. The job only has to find the new ResourceManager,
        which can take a minute. At the end, look for `completed successfully` in its output.
      zh:
        name: (3) 作业与 ResourceManager 故障转移
        text: |
          先保存一小段文本供下一节使用，再在后台提交一个作业，它的任务各休眠一分钟。趁作业运行时停掉 Active ResourceManager。另一个会获得锁，并从 ZooKeeper 中读出这个作业。

          任务由 NodeManager 运行，所以不会中断。作业只需要找到新的 ResourceManager，这可能要一分钟。最后，在作业的输出中找 `completed successfully`。
      done:
        - { role: ResourceManager, host: deputy, is: active }
        - { application: Sleep job, is: FINISHED }
    steps:
      - host: m3
        run: |
          printf 'the chef cooks\nthe apprentice watches\nthe chef leaves\n' > /tmp/kitchen.txt
          hdfs dfs -mkdir -p /books
          hdfs dfs -put /tmp/kitchen.txt /books
      - host: m3
        run: yarn jar $SLEEP_JAR sleep -m 2 -r 1 -mt 60000 > /tmp/sleep.txt 2>&1 &
        env:
          SLEEP_JAR: /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-client-jobclient-3.3.6-tests.jar
      - expect: { application: Sleep job, is: RUNNING }
        within: 60s
        shows: B30
      - { host: chief, run: yarn --daemon stop resourcemanager, as: stop }
      - expect: { role: ResourceManager, host: deputy, is: active }
        within: 5s
        since: stop
        differs: B22 - the deputy watched the lock, not the breadcrumb
      - expect: { application: Sleep job, is: RUNNING }
        within: 95s
        since: stop
        shows: B28
        note: its ApplicationMaster has found the new one
      - expect: { application: Sleep job, is: FINISHED }
        within: 3m
      - host: m3
        run: cat /tmp/sleep.txt
        expect: { stdout: { contains: [Running job, completed successfully] } }
        within: 5s

  - name: (4) another job, and its result
    lesson:
      text: |
        New jobs work too, with the same command as ever: a client tries both ResourceManagers until it finds
        the active one. Count the words of the text that you have stored.

        The result is a file in HDFS, with a line for each word. `the` must be there three times, and `chef`
        twice.
      zh:
        name: (4) 另一个作业及其结果
        text: |
          新作业同样可以运行，命令也不用改：客户端会轮流尝试两个 ResourceManager，直到找到 Active 的那个。请统计刚才保存的文本中各个单词出现的次数。

          结果是 HDFS 中的一个文件，每个单词占一行。`the` 应当出现三次，`chef` 两次。
      done:
        - { hdfs: /counted/_SUCCESS }
    steps:
      - host: m3
        run: yarn jar $EXAMPLES wordcount /books /counted
        env:
          EXAMPLES: /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar
        expect: { stderr: { contains: [completed successfully, Map output records=9] } }
      - host: m3
        run: hdfs dfs -cat /counted/part-r-00000
        expect: { stdout: { contains: ["chef\t2", "the\t3"] } }
