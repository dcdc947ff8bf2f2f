# yaml-language-server: $schema=../schemas/course.json
# The start page of `quorate ui clusters`. An exercise's title names the symptom, never the cause.
title: ZooKeeper and Hadoop, hands on
about: Watch each system work, then repair it. The clusters are simulated in your browser, which also keeps your work.
zh:
  title: 动手学 ZooKeeper 与 Hadoop
  about: 先看每个系统如何工作，再动手排除故障。集群在浏览器中模拟运行，你的进度也保存在浏览器里。
chapters:
  - title: ZooKeeper
    about: Three servers elect a leader, and agree on a small tree of data.
    zh: { about: 三台服务器选出一个 leader，并对一棵小小的数据树达成一致。 }
    lessons:
      - file: zk-ensemble/lab.yaml
        title: "Lab: install an ensemble"
        about: From wget to the first election.
        zh:
          title: 实验：安装 ZooKeeper 集群
          about: 从 wget 到第一次选举。
      - file: zk-ensemble/leader-cut-off.yaml
        title: The leader is cut off
        about: The other two vote for a new one.
        zh:
          title: leader 被断网
          about: 另外两台投票选出新的 leader。
          steps: { from the cut to its end: 从断网到恢复 }
      - file: zk-ensemble/cluster.yaml
        title: Your own ensemble
        about: Type commands, and break what you like.
        zh: { title: 你自己的 ZooKeeper 集群, about: 输入命令，随意制造故障。 }
    easy:
      - file: troubles/zk-parent-missing.yaml
        title: A znode cannot be created
        zh: { title: 无法创建 znode }
      - file: troubles/zk-node-not-empty.yaml
        title: A znode cannot be deleted
        zh: { title: 无法删除 znode }
      - file: troubles/zk-connection-loss.yaml
        title: The client gets no answer
        zh: { title: 客户端得不到响应 }
      - file: troubles/zk-not-running.yaml
        title: A server runs, but reports no mode
        zh: { title: 服务器在运行，却查不到状态 }
      - file: troubles/zk-data-directory-missing.yaml
        title: A server cannot be given its number
        zh: { title: 无法写入服务器编号 }
      - file: troubles/zk-myid-missing.yaml
        title: A server ends right after its start
        zh: { title: 服务器刚启动就退出 }
      - file: troubles/zk-wrong-myid.yaml
        title: A server does not find itself in the ensemble
        zh: { title: 服务器在集群中找不到自己 }
      - file: troubles/zk-invalid-config.yaml
        title: A server refuses its configuration
        zh: { title: 服务器不接受自己的配置 }
      - file: troubles/zk-whitelist.yaml
        title: A four-letter word is refused
        zh: { title: 四字命令被拒绝 }
      - file: troubles/zk-insufficient-permission.yaml
        title: A znode cannot be changed
        zh: { title: 无法修改 znode }
    medium:
      - file: troubles/zk-failed-to-start.yaml
        title: A server fails to start
        zh: { title: 服务器启动失败 }
      - file: troubles/zk-too-many-connections.yaml
        title: A second client is turned away
        zh: { title: 第二个客户端被拒绝 }
      - file: troubles/zk-election-address.yaml
        title: A server stays out of the election
        zh: { title: 服务器无法参加选举 }
      - file: troubles/zk-own-address.yaml
        title: A server cannot open its port
        zh: { title: 服务器无法监听端口 }
      - file: troubles/zk-len-error.yaml
        title: A health check fills the log with errors
        zh: { title: 健康检查让日志里满是错误 }
      - file: troubles/zk-damaged-snapshot.yaml
        title: A server cannot load its data
        zh: { title: 服务器无法加载数据 }
      - file: troubles/zk-no-snapshot.yaml
        title: A server finds only half of its files
        zh: { title: 服务器只找到一半的数据文件 }
      - file: troubles/zk-log-directory-changed.yaml
        title: A server does not start after a change
        zh: { title: 修改配置后服务器无法启动 }
    hard:
      - file: troubles/zk-slow-fsync.yaml
        title: Writes are slow on one server
        zh: { title: 一台服务器写入很慢 }
      - file: troubles/zk-unreasonable-length.yaml
        title: A server cannot read its own log
        zh: { title: 服务器读不了自己的日志 }
      - file: troubles/zk-epoch-ahead.yaml
        title: A server refuses to follow the leader
        zh: { title: 服务器拒绝跟随 leader }
      - file: troubles/zk-tls-without-netty.yaml
        title: A server with TLS does not start
        zh: { title: 启用 TLS 的服务器无法启动 }
      - file: troubles/zk-tls-untrusted.yaml
        title: A client does not trust the server
        zh: { title: 客户端不信任服务器 }
      - file: troubles/zk-tls-wrong-host.yaml
        title: A TLS connection is refused
        zh: { title: TLS 连接被拒绝 }
      - file: troubles/zk-tls-blocked.yaml
        title: The ensemble shuts one member out
        zh: { title: 集群把一个成员拒之门外 }

  - title: HDFS
    about: Of two NameNodes, the one with the lock in ZooKeeper is active.
    zh: { about: 两个 NameNode 中，拿到 ZooKeeper 锁的那个是 active。 }
    lessons:
      - file: ha-hdfs/lab.yaml
        title: "Lab: HDFS with two NameNodes"
        about: The lab of the textbook, up to the failover.
        zh:
          title: 实验：有两个 NameNode 的 HDFS
          about: 教材中的实验，直到故障转移。
      - file: ha-hdfs/by-hand.yaml
        title: The same lab, by hand
        about: Type the textbook's chapter yourself, on the machines that the chapter before leaves.
        zh: { title: 亲手做这个实验, about: 在上一章留下的主机上，自己输入教材中的命令。 }
      - file: ha-hdfs/fencing-in-order.yaml
        title: A host loses power
        about: The standby takes the lock, and fences the old NameNode.
        zh:
          title: 一台主机断电
          about: standby 拿到锁，并隔离原来的 NameNode。
          steps:
            the host of the active NameNode does not lead ZooKeeper: active NameNode 所在主机不是 ZooKeeper 的 leader
      - file: ha-hdfs/cluster.yaml
        title: Your own HDFS
        about: Store files, and stop a NameNode.
        zh: { title: 你自己的 HDFS, about: 保存文件，再停掉一个 NameNode。 }
    easy:
      - file: troubles/hdfs-connection-refused.yaml
        title: No NameNode answers
        zh: { title: 没有 NameNode 响应 }
      - file: troubles/hdfs-no-datanodes.yaml
        title: A file cannot be written
        zh: { title: 文件写不进去 }
      - file: troubles/hdfs-java-home.yaml
        title: A daemon does not start on one host
        zh: { title: 一台主机上的守护进程无法启动 }
      - file: troubles/hdfs-user-not-defined.yaml
        title: start-dfs.sh leaves daemons out
        zh: { title: start-dfs.sh 漏掉了守护进程 }
      - file: troubles/hdfs-permission-denied.yaml
        title: A user cannot store a file
        zh: { title: 用户无法保存文件 }
      - file: troubles/hdfs-quota.yaml
        title: A small file does not fit
        zh: { title: 小文件也放不下 }
      - file: troubles/hdfs-safe-mode.yaml
        title: HDFS stays read-only after a restart
        zh: { title: 重启后 HDFS 一直只读 }
      - file: troubles/hdfs-state-standby.yaml
        title: Both NameNodes are standby
        zh: { title: 两个 NameNode 都是 standby }
      - file: troubles/hdfs-namenode-not-formatted.yaml
        title: The second NameNode does not start
        zh: { title: 第二个 NameNode 无法启动 }
      - file: troubles/hdfs-journalnodes-not-running.yaml
        title: A NameNode keeps retrying
        zh: { title: NameNode 不停地重试连接 }
      - file: troubles/hdfs-zkfc-parent-znode.yaml
        title: A failover controller ends at once
        zh: { title: 故障转移控制器立即退出 }
      - file: troubles/hdfs-zkfc-no-zookeeper.yaml
        title: A failover controller gives up waiting
        zh: { title: 故障转移控制器等待超时 }
      - file: troubles/ssh-permission-denied.yaml
        title: One host cannot log in to another
        zh: { title: 一台主机无法登录另一台 }
    medium:
      - file: troubles/hdfs-incompatible-cluster-ids.yaml
        title: A DataNode does not come back
        zh: { title: DataNode 起不来了 }
      - file: troubles/hdfs-address-in-use.yaml
        title: A DataNode cannot open its port
        zh: { title: DataNode 无法监听端口 }
      - file: troubles/hdfs-unknown-host.yaml
        title: A client does not know the cluster
        zh: { title: 客户端不认识集群 }
      - file: troubles/hdfs-missing-block.yaml
        title: A file cannot be read
        zh: { title: 文件读不出来 }
      - file: troubles/hdfs-corrupt-replica.yaml
        title: A file is damaged
        zh: { title: 文件损坏了 }
      - file: troubles/hdfs-resources-low.yaml
        title: HDFS suddenly takes no writes
        zh: { title: HDFS 突然拒绝写入 }
      - file: troubles/hdfs-failed-volumes.yaml
        title: A DataNode refuses its storage
        zh: { title: DataNode 不接受自己的存储目录 }
      - file: troubles/hdfs-include-list.yaml
        title: The NameNode turns a DataNode away
        zh: { title: NameNode 拒绝了一个 DataNode }
      - file: troubles/hdfs-hosts-file-missing.yaml
        title: A NameNode cannot read its host lists
        zh: { title: NameNode 读不到主机列表 }
      - file: troubles/hdfs-host-without-name.yaml
        title: A DataNode cannot register
        zh: { title: DataNode 无法注册 }
      - file: troubles/hdfs-listens-at-loopback.yaml
        title: A DataNode cannot reach a running NameNode
        zh: { title: DataNode 连不上正在运行的 NameNode }
      - file: troubles/hdfs-cloned-datanode.yaml
        title: Two DataNodes push each other out
        zh: { title: 两个 DataNode 互相排挤 }
      - file: troubles/hdfs-file-still-open.yaml
        title: Nothing can be appended to a file
        zh: { title: 无法向文件追加内容 }
      - file: troubles/hdfs-journal-quorum-lost.yaml
        title: The active NameNode has ended itself
        zh: { title: active NameNode 自行退出了 }
      - file: troubles/hdfs-journal-name-unknown.yaml
        title: A NameNode cannot open its journal
        zh: { title: NameNode 打不开 journal }
      - file: troubles/hdfs-zkfc-wrong-host.yaml
        title: A failover controller finds no NameNode
        zh: { title: 故障转移控制器找不到 NameNode }
      - file: troubles/hdfs-jvm-pause.yaml
        title: A NameNode stood still
        zh: { title: NameNode 停顿了一段时间 }
      - file: troubles/hdfs-another-balancer.yaml
        title: The balancer does not start
        zh: { title: Balancer 无法启动 }
    hard:
      - file: troubles/hdfs-fencing-failed.yaml
        title: Nobody takes over from a dead host
        zh: { title: 主机宕机后无人接管 }
      - file: troubles/hdfs-fence-key-format.yaml
        title: The failover hangs at fencing
        zh: { title: 故障转移卡在隔离（fencing） }
      - file: troubles/hdfs-fence-auth-fail.yaml
        title: Fencing cannot log in, though ssh can
        zh: { title: ssh 能登录，隔离却不能 }
      - file: troubles/hdfs-old-epoch.yaml
        title: The JournalNodes refuse a NameNode
        zh: { title: JournalNode 拒绝了一个 NameNode }
      - file: troubles/hdfs-journal-timeout.yaml
        title: A NameNode waited too long for its journals
        zh: { title: NameNode 等待 journal 超时 }
      - file: troubles/hdfs-journal-not-formatted.yaml
        title: A JournalNode stores nothing
        zh: { title: JournalNode 什么也不保存 }
      - file: troubles/hdfs-gap-in-edit-log.yaml
        title: A NameNode misses transactions
        zh: { title: NameNode 缺少一段事务 }
      - file: troubles/hdfs-name-directory-lost.yaml
        title: A NameNode has nowhere to write
        zh: { title: NameNode 无处写入元数据 }
      - file: troubles/hdfs-pipeline-replacement.yaml
        title: An append fails with one DataNode down
        zh: { title: 少一个 DataNode，追加就失败 }
      - file: troubles/hdfs-balancer-moves-nothing.yaml
        title: The balancer moves nothing
        zh: { title: Balancer 不移动任何数据块 }
      - file: troubles/hdfs-no-ticket.yaml
        title: "Kerberos: a user is turned away"
        zh: { title: Kerberos：用户被拒绝 }
      - file: troubles/webhdfs-no-ticket.yaml
        title: "Kerberos: WebHDFS answers with 401"
        zh: { title: Kerberos：WebHDFS 返回 401 }
      - file: troubles/hdfs-kdc-down.yaml
        title: "Kerberos: kinit fails"
        zh: { title: Kerberos：kinit 失败 }
      - file: troubles/hdfs-clock-skew.yaml
        title: "Kerberos: one host is refused"
        zh: { title: Kerberos：一台主机被拒绝 }
      - file: troubles/hdfs-keytab-missing.yaml
        title: "Kerberos: a DataNode cannot log in"
        zh: { title: Kerberos：DataNode 无法登录 }
      - file: troubles/hdfs-key-changed.yaml
        title: "Kerberos: all clients are refused"
        zh: { title: Kerberos：所有客户端都被拒绝 }
      - file: troubles/hdfs-secure-datanode.yaml
        title: "Kerberos: a DataNode refuses to start"
        zh: { title: Kerberos：DataNode 拒绝启动 }

  - title: YARN
    about: A ResourceManager gives containers to jobs, and a second one stands by.
    zh: { about: 一个 ResourceManager 给作业分配容器，另一个随时待命。 }
    lessons:
      - file: yarn-ha/lab.yaml
        title: "Lab: a job survives its ResourceManager"
        about: The standby takes over while the job runs.
        zh:
          title: 实验：ResourceManager 故障，作业照常完成
          about: 作业运行期间，standby 完成接管。
      - file: yarn-ha/cluster.yaml
        title: Your own YARN
        about: Run jobs, and open the pages of the ResourceManager.
        zh: { title: 你自己的 YARN, about: 运行作业，查看 ResourceManager 的网页。 }
    easy:
      - file: troubles/yarn-input-missing.yaml
        title: A job finds no input
        zh: { title: 作业找不到输入 }
      - file: troubles/yarn-output-exists.yaml
        title: A job fails the second time
        zh: { title: 作业第二次运行就失败 }
      - file: troubles/yarn-user-not-defined.yaml
        title: start-yarn.sh starts nothing
        zh: { title: start-yarn.sh 什么也没启动 }
      - file: troubles/yarn-unknown-queue.yaml
        title: A job is rejected
        zh: { title: 作业被拒绝 }
      - file: troubles/yarn-job-runs-locally.yaml
        title: A job runs, but YARN does not know it
        zh: { title: 作业运行了，YARN 却不知道 }
      - file: troubles/yarn-stays-accepted.yaml
        title: A job never starts
        zh: { title: 作业一直不开始 }
    medium:
      - file: troubles/yarn-no-mrappmaster.yaml
        title: The ApplicationMaster does not start
        zh: { title: ApplicationMaster 无法启动 }
      - file: troubles/yarn-no-shuffle-service.yaml
        title: The tasks of a job fail
        zh: { title: 作业的任务失败 }
      - file: troubles/yarn-rm-address.yaml
        title: A NodeManager never registers
        zh: { title: NodeManager 一直注册不上 }
      - file: troubles/yarn-node-too-small.yaml
        title: A NodeManager is turned away
        zh: { title: NodeManager 被拒绝 }
      - file: troubles/yarn-request-too-large.yaml
        title: A job gets no container
        zh: { title: 作业得不到容器 }
      - file: troubles/yarn-virtual-memory.yaml
        title: Containers are killed
        zh: { title: 容器被杀死 }
      - file: troubles/yarn-streaming-failed.yaml
        title: A streaming job fails
        zh: { title: Streaming 作业失败 }
      - file: troubles/yarn-no-queues.yaml
        title: The ResourceManager does not start
        zh: { title: ResourceManager 无法启动 }
      - file: troubles/yarn-illegal-capacity.yaml
        title: A new queue is refused
        zh: { title: 新队列不被接受 }
    hard:
      - file: troubles/yarn-am-limit.yaml
        title: The second job waits for the first
        zh: { title: 第二个作业一直等第一个 }
      - file: troubles/yarn-local-dirs-full.yaml
        title: The nodes run, but take no work
        zh: { title: 节点在运行，却不接任务 }
      - file: troubles/yarn-token-expired.yaml
        title: A node refuses containers
        zh: { title: 节点拒绝启动容器 }
      - file: troubles/yarn-queue-not-stopped.yaml
        title: A queue cannot be removed
        zh: { title: 队列删不掉 }
      - file: troubles/yarn-queue-gone.yaml
        title: A queue is gone after a failover
        zh: { title: 故障转移后队列不见了 }
      - file: troubles/yarn-standby-cannot-refresh.yaml
        title: The standby cannot take over
        zh: { title: standby 无法接管 }
      - file: troubles/yarn-web-addresses.yaml
        title: Jobs fail with two ResourceManagers
        zh: { title: 有两个 ResourceManager 时作业失败 }

  - title: HBase
    about: RegionServers serve rows, and a master replaces those that die.
    zh: { about: RegionServer 提供表中的数据；有服务器宕机时，Master 安排别的服务器接手。 }
    lessons:
      - file: hbase/lab.yaml
        title: "Lab: from the first start to a crash"
        about: A RegionServer and the master die, and no row is lost.
        zh:
          title: 实验：从首次启动到宕机
          about: 一个 RegionServer 和 Master 宕机，数据一行不丢。
      - file: hbase/cluster.yaml
        title: Your own HBase
        about: Create tables in the HBase shell.
        zh: { title: 你自己的 HBase, about: 在 HBase shell 中建表。 }
    easy:
      - file: troubles/hbase-table-enabled.yaml
        title: A table cannot be dropped
        zh: { title: 表删不掉 }
      - file: troubles/hbase-no-such-column-family.yaml
        title: An import stores nothing
        zh: { title: 导入脚本存不进数据 }
      - file: troubles/hbase-master-initializing.yaml
        title: The master never finishes its start
        zh: { title: Master 一直在初始化 }
      - file: troubles/hbase-connection-loss.yaml
        title: A client does not reach HBase
        zh: { title: 客户端连不上 HBase }
    medium:
      - file: troubles/hbase-no-node-master.yaml
        title: A client finds no master
        zh: { title: 客户端找不到 Master }
      - file: troubles/hbase-server-not-running-yet.yaml
        title: The master runs, but does not serve
        zh: { title: Master 在运行，却不提供服务 }
      - file: troubles/hbase-unknown-host.yaml
        title: The backup master ends at once
        zh: { title: 备用 Master 立即退出 }
      - file: troubles/hbase-clock.yaml
        title: The master turns a RegionServer away
        zh: { title: Master 拒绝了一个 RegionServer }
      - file: troubles/hbase-heap-shares.yaml
        title: A RegionServer refuses its configuration
        zh: { title: RegionServer 不接受自己的配置 }
      - file: troubles/hbase-you-are-dead.yaml
        title: A RegionServer has ended itself
        zh: { title: RegionServer 自行退出了 }
    hard:
      - file: troubles/hbase-version-missing.yaml
        title: The master does not accept its data
        zh: { title: Master 不接受自己的数据目录 }
      - file: troubles/hbase-meta-not-online.yaml
        title: "The master waits for hbase:meta"
        zh: { title: "Master 一直等待 hbase:meta" }
      - file: troubles/hbase-meta-not-partial.yaml
        title: "The master refuses hbase:meta"
        zh: { title: "Master 不接受 hbase:meta" }
