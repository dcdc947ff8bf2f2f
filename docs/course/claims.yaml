# What the textbook claims about ZooKeeper and Hadoop, and what is true. `shows:` and `differs:` in
# clusters/ name these rows. A row that no step can show says why under `unplayed:`. docs/course/claims.md is
# generated from both.
A1:
  says: Download ZooKeeper 3.8.4, unpack it and rename the directory
  so: As printed. Only the PATH depends on the name
A2:
  says: Copy zoo_sample.cfg to zoo.cfg
  so: As printed. The file sets tickTime 2000, initLimit 10, syncLimit 5 and clientPort 2181
A3:
  says: server.A=B:C:D is the id, the host, the port of the leader and the election port
  so: As printed. Only the current leader listens on port C
A4:
  says: Set dataDir in /etc/profile
  so: That only sets a shell variable. ZooKeeper reads dataDir from zoo.cfg; without it there, it looks for myid in /tmp/zookeeper
A5:
  says: Write the id into data/myid
  so: Create the directory first, or the command fails. Only the first line of myid is read
A6:
  says: Copy the configuration and the profile to the other hosts; hadoop-env.sh is in sbin/
  so: Copying works as printed. Hadoop reads hadoop-env.sh from etc/hadoop/
A7:
  says: zkServer.sh start prints three lines
  so: As printed
A8:
  says: One server is the leader, two are followers
  so: As printed. When the servers start one after another, the first two elect the one with the higher id
A9:
  says: zkServer.sh stop stops a server
  so: As printed
A10:
  says: hdfs zkfc -formatZK prepares ZooKeeper
  so: It creates /hadoop-ha/hdfs-cluster. It only needs a ZooKeeper quorum
A11:
  says: Start the JournalNodes before formatting the NameNode
  so: As printed. Formatting needs all JournalNodes, not just a majority
A12:
  says: hdfs namenode -format formats the NameNode
  so: It formats the NameNode's directory and every JournalNode
A13:
  says: start-dfs.sh then starts the whole cluster
  so: It also starts nn2, which exits because it is not formatted yet. The failover controller of nn2 keeps running
A14:
  says: hdfs namenode -bootstrapStandby makes m2 the standby
  so: It copies the newest image from a running NameNode, and checks that the JournalNodes have the edits after it
A15:
  says: Start the NameNode on m2
  so: It starts as standby. Its failover controller loses the election
A16:
  says: stop-dfs.sh and zkServer.sh stop stop everything
  so: As printed. The failover controllers stop last, and the breadcrumb stays in ZooKeeper
A17:
  says: zkServer.sh start on each host, then start-dfs.sh, starts everything again
  so: As printed. The JournalNodes start after the NameNodes, which retry for about ten seconds
A18:
  says: jps lists six programs on m1 and m2, and four on m3
  so: As printed, in any order
A19:
  says: After the restart m1 is active (implied)
  so: The NameNode whose failover controller creates the lock first is active. It can be either
A20:
  says: getServiceState prints active for one NameNode and standby for the other
  so: As printed, on any host that has the configuration
A21:
  says: hdfs --daemon stop namenode stops the NameNode; jps no longer lists it
  so: As printed. The script sends SIGTERM, and SIGKILL after five seconds. The failover controller keeps running
A22:
  says: getServiceState nn1 then reports a refused connection
  so: As printed, after one retry a second later. Both lines go to stderr, and the exit status is 255. The message has the caller's own host name, where the book has 0003/0.0.0.3
A23:
  says: The other NameNode takes over immediately
  so: It takes one to six seconds to detect the failure and to fence the old NameNode. No session has to expire, because the failover controller releases the lock itself
A24:
  says: (does not say what happens when nn1 comes back)
  so: nn1 comes back as standby. There is no automatic failback
A25:
  says: JournalNode, QuorumPeerMain and DFSZKFailoverController are new
  so: As printed
A26:
  says: A failover controller connects HDFS with ZooKeeper
  so: As printed. One runs next to each NameNode. The NameNode itself has no ZooKeeper client
A27:
  says: It consists of HealthMonitor, ActiveStandbyElector and FailoverController
  so: The third part is ZKFailoverController. FailoverController is the helper that asks the old active NameNode to step down
A28:
  says: When the health changes, the controller decides, the elector elects, and the controller switches the NameNode
  so: There are more steps. The unhealthy side releases its lock, the watch of the other side fires, the old active NameNode is fenced, and the breadcrumb is written before the new one becomes active
A29:
  says: The shared storage is a quorum of JournalNodes; the new active NameNode first makes sure that it has all edits
  so: It claims a new epoch, recovers the last segment, and reads it to the end
A30:
  says: The active NameNode writes edits to the JournalNodes; the standby reads them from time to time
  so: An edit counts once a majority has it. By default the standby reads finished segments only, every 60 s, and asks the active NameNode to start a new segment every 120 s
A31:
  says: bootstrapStandby makes the images equal once, and they stay equal
  so: The standby also writes a new image from time to time and uploads it to the active NameNode
A32:
  says: At a failover the edits of all JournalNodes are made consistent first
  so: Only the last segment is recovered, and only on a majority. The other JournalNodes catch up later
B1:
  says: A session is a TCP connection with heartbeats. It survives a move to any server within its timeout
  so: The session is separate from its connections. The client pings after a third of the timeout, and the servers limit the timeout to 2 to 20 ticks
B2:
  says: Stat has three versions, for the data, the children and the permissions
  so: As printed. A write can name the version that it expects
B3:
  says: get prints the data and the status fields
  so: Since 3.5 it prints only the data. get -s adds the fields, and stat prints them alone
B4:
  says: What each field from cZxid to numChildren means
  so: As printed. pZxid changes with the list of children, not with their data
B5:
  says: The permissions are CREATE, READ, WRITE, DELETE and ADMIN. CREATE and DELETE are about the children
  so: As printed. Whether a znode can be deleted is said by its parent
B6:
  says: A configuration centre pushes a notice, and the clients pull the new data
  so: As printed. A watch fires once, so a client can miss versions between two reads, but not the last one
B7:
  says: Sequential znodes give names that are unique
  so: Unique below one parent. Numbers can be skipped
B8:
  says: Watches on one znode notify all who are interested
  so: As printed. For messages of which none may be missed, each needs a znode of its own
B9:
  says: Ephemeral znodes replace heartbeats between machines
  so: As printed. A dead machine is noticed when its session expires, not at once
B10:
  says: Workers write their progress into ephemeral znodes
  so: The progress is then lost with the session. HBase uses persistent znodes with the name of the owner
B11:
  says: All candidates create the same ephemeral znode. One succeeds and is the master, the others watch its parent
  so: Hadoop and HBase watch the znode itself
B12:
  says: Whoever creates /exclusive_lock/lock has the lock. All others watch its parent, and try again when it is released
  so: It works, but each release wakes everybody. With sequential znodes each client watches only the one ahead of it
B13:
  says: Many can hold a shared lock, and nobody an exclusive one meanwhile
  so: As printed. Readers wait for writers ahead of them, writers for everybody ahead
B14:
  says: ZooKeeper guarantees sequential consistency, atomicity, a single system image, reliability and timeliness
  so: As printed. A read can still be old, unless sync precedes it
B15:
  says: Curator from Netflix has recipes that are ready to use
  so: It has been Apache Curator since 2013
  unplayed: a recommendation, not a behaviour
B16:
  says: Any server can propose itself as leader, and a majority agrees
  so: All vote for the server with the newest data, and among equals for the highest id
B17:
  says: The number of servers must be odd
  so: Four are allowed, but tolerate one failure, like three
B18:
  says: A write goes to the leader first, and succeeds when more than half of the servers have it
  so: As printed
B19:
  says: All servers have the same data, so any of them can be read
  so: A server can be behind by up to syncLimit ticks. A server without a quorum does not answer
B20:
  says: If the leader of three servers stops, the other two elect a new one, and the data stay the same
  so: As printed. It takes less than a second if the process dies, and up to syncLimit ticks if the machine does
B21:
  says: The winner of YARN's election creates the ephemeral node ActiveBreadCrumb
  so: The ephemeral node is ActiveStandbyElectorLock. ActiveBreadCrumb is persistent, and names the last active ResourceManager
B22:
  says: The standby ResourceManagers watch ActiveBreadCrumb
  so: They watch the lock
B23:
  says: When the active ResourceManager dies, its session ends, its node is deleted, and the others elect a new one
  so: As printed, for the lock. After a crash this takes as long as the session timeout, after a clean stop less than a second
B24:
  says: The lock of HDFS is /hadoop-ha/mycluster/ActiveBreadCrumb
  so: It is ActiveStandbyElectorLock next to it
B25:
  says: get …/ActiveBreadCrumb prints the name of the cluster and of the active ResourceManager
  so: As printed. It is a protobuf message with these two texts
B26:
  says: The state store of the ResourceManager is in memory, in a file system or in ZooKeeper
  so: As printed, and there is one in LevelDB for a single ResourceManager. Only ZooKeeper keeps an old active one out
B27:
  says: ls /rmstore/ZKRMStateRoot prints five names
  so: Hadoop 3 adds ReservationSystemRoot and ProxyCARoot
B28:
  says: Each ResourceManager reads the stored state when it becomes active, and continues with it
  so: Only with yarn.resourcemanager.recovery.enabled, which is off by default. Without it a failover ends all jobs
B29:
  says: The high availability of HDFS and of YARN work in the same way
  so: They have the same elector. In YARN it runs inside the ResourceManager, and the ACL of the state store replaces fencing commands
B30:
  says: YARN consists of the ResourceManager, NodeManagers, ApplicationMasters and containers
  so: As printed. An ApplicationMaster runs in a container too
B31:
  says: MasterHADaemon and ZKFailoverController control the ResourceManagers
  so: These are names from the design. The released classes are AdminService and the embedded elector
B32:
  says: Both NameNodes send heartbeats to ZooKeeper, which switches the standby
  so: The failover controllers hold the sessions. The controller of the standby makes the switch, not ZooKeeper
B33:
  says: The edit log is in ZooKeeper
  so: It is on the JournalNodes. The data in ZooKeeper does not grow with the namespace
B34:
  says: Both NameNodes have the same metadata at any moment
  so: The standby lags by up to three minutes, and catches up before it becomes active
B35:
  says: Clients find the active NameNode through ZooKeeper
  so: They try the NameNodes in turn. HDFS works while ZooKeeper is down
B36:
  says: Three JournalNodes copy the edits from the active NameNode
  so: The active NameNode sends them, and waits for a majority
B37:
  says: The standby copies the image and the edits, and merges them like a SecondaryNameNode
  so: It reads the edits from the JournalNodes and has an image of its own. With a standby there is no SecondaryNameNode
B38:
  says: When a NameNode fails, ZooKeeper deletes its node, and the other controller switches with a shell command
  so: The controller next to the failed NameNode closes its own session. The switch is an RPC. Shell commands are only for fencing
B39:
  says: The failure of a failover controller also causes a failover
  so: Yes, after its session has expired. The old active NameNode is healthy, is asked to step down, and does
B40:
  says: DataNodes report to both NameNodes and obey only the active one
  so: As printed
B41:
  says: Before Hadoop 2.4 the ResourceManager was a single point of failure
  so: So is every service that runs as one process, such as a single NameNode
B42:
  says: Hadoop 1.x does not need ZooKeeper
  so: Neither does HDFS today with a single NameNode
B43:
  says: DataNodes need no high availability of their own
  so: As printed. The other replicas serve
B44:
  says: Resource allocation and the state of jobs are in ZooKeeper
  so: Applications, their attempts and keys. Which containers run is told by the nodes and the ApplicationMasters after a failover
B45:
  says: The HMaster is elected on the same principle
  so: The winner creates /hbase/master. The others wait, each with a node in /hbase/backup-masters. There is no breadcrumb and no fencing script; the logs in HDFS fence
B46:
  says: Each RegionServer creates /hbase/rs/[Hostname], and the HMaster watches it
  so: The name is host,port,start code. The master watches the children of /hbase/rs
B47:
  says: When the session ends, the node goes, and the HMaster starts the recovery
  so: As printed. It comes 27 to 42 s after a crash, or within seconds if the start script survives
B48:
  says: The HMaster does not use heartbeats, because they would load it
  so: RegionServers also report to it every 3 s. Only ZooKeeper decides whether they live
B49:
  says: The place of the RootRegion is in /hbase/meta-region-server
  so: The node names the server of hbase:meta. A RootRegion existed up to 0.94, and its place was in /hbase/root-region-server
B50:
  says: ZooKeeper manages the states of regions
  so: Up to 1.x, in /hbase/unassigned and /hbase/region-in-transition. Since 2.0 they are in hbase:meta, and procedures of the master change them
B51:
  says: For log splitting the HMaster creates /hbase/SplitWAL with the list of which server handles which region
  so: /hbase/splitWAL has one node for each log, and servers take them. In 2.5 this needs hbase.split.wal.zk.coordinated; by default procedures do it, without ZooKeeper
B52:
  says: Whether a table is enabled is in ZooKeeper
  so: /hbase/table follows every change, but it is a copy. hbase:meta decides
B53:
  says: Almost all metadata of HBase is in ZooKeeper
  so: Descriptors are in HDFS, regions in hbase:meta. ZooKeeper has the coordination
B54:
  says: The HMaster loads -ROOT- into ZooKeeper when it starts, and from there .META. is found
  so: Up to 0.94. Since 0.96 there is no -ROOT-, and .META. is called hbase:meta
  unplayed: Only 2.5 is modelled
B55:
  says: Several clusters of HBase can share ZooKeeper with zookeeper.znode.parent
  so: As printed
B56:
  says: Masters and RegionServers have one ZooKeeperWatcher each, which creates the base nodes
  so: It is called ZKWatcher since 2.0. The master creates the nodes
B57:
  says: Listeners must register, and must not block
  so: As printed. All are called in order on one thread
B58:
  says: ActiveMasterManager hears of the creation and deletion of the master's node, and waits for its turn
  so: As printed
B59:
  says: The command list does not show -ROOT- and .META., which are in /hbase/table
  so: It does not show hbase:meta and hbase:namespace, which are there
B60:
  says: /hbase/unassigned changes while HBase starts
  so: Up to 0.94. Each region had a node there until it was open
  unplayed: Only 2.5 is modelled
