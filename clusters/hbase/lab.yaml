# yaml-language-server: $schema=../../schemas/scenario.json
# Takes HBase from its first start through a crash without data loss. Inspect ZooKeeper, create a
# table with four regions, and kill a RegionServer and the master while clients write. The shell
# gives up after 8 s if a region is not open, so the writes come from other clients, which wait.
name: start HBase, create a table and recover from crashes
cluster: ./cluster.yaml
workloads:
  rows: { workload: hbase/rows, host: m2, regions: 4, every: 500ms } # begins when HBase runs
start: formatted # ZooKeeper, HDFS and HBase are configured; HDFS is formatted; nothing runs
timeline:
  - name: (1) start
    lesson:
      text: |
        Everything is installed and configured. HBase keeps its files in HDFS and finds its servers through
        ZooKeeper, so those two start first. `start-hbase.sh` then starts a master on m1, a backup master on m2,
        and a RegionServer on each host.

        In `jps`, look for `HMaster`, which assigns the parts of tables to servers, and `HRegionServer`, which
        serves them. As soon as HBase runs, a client on m2 begins to write to a table `rows`.
      zh:
        name: (1) 启动
        text: |
          软件都已安装并配置好。HBase 把文件保存在 HDFS 中，并通过 ZooKeeper 找到各台服务器，所以先启动这两者。随后 `start-hbase.sh` 在 m1 上启动 Master，在 m2 上启动备用 Master，并在每台主机上启动一个 RegionServer。

          在 `jps` 的输出中找 `HMaster` 和 `HRegionServer`：前者把表的各个部分分配给服务器，后者提供读写服务。HBase 一旦可用，m2 上的一个客户端就会开始向表 `rows` 写入数据。
      done:
        - { count: active HMaster, is: 1 }
        - { count: online HRegionServer, is: 3 }
    steps:
      - { host: all, run: zkServer.sh start }
      - { expect: { count: leader QuorumPeerMain, is: 1 }, within: 5s }
      - { host: m1, run: start-dfs.sh }
      - host: m1
        run: start-hbase.sh
        expect:
          output: |
            running master, logging to /root/hbase-2.5.13/logs/hbase-root-master-m1.out
            ...
            m2: running master, logging to /root/hbase-2.5.13/logs/hbase-root-master-m2.out
      - { expect: { role: HMaster, host: m1, is: active }, within: 60s }
      - host: m1
        run: jps
        expect:
          output:
            contains: [QuorumPeerMain, NameNode, DataNode, HMaster, HRegionServer]

  - name: (2) look around in ZooKeeper
    lesson:
      text: |
        Each RegionServer has an ephemeral znode below `/hbase/rs`, named after its host, port and start time.
        When a server dies, its znode disappears, and so the master learns of it.

        `/hbase/meta-region-server` names the server of `hbase:meta`, the table that says where all other data
        is. Clients begin there, and need no master to read and write. Look for the name of a host among its
        bytes.
      zh:
        name: (2) 查看 ZooKeeper
        text: |
          每个 RegionServer 在 `/hbase/rs` 下都有一个临时节点，名称由主机名、端口和启动时间组成。服务器宕机后节点随之消失，Master 由此得知。

          `/hbase/meta-region-server` 记录 `hbase:meta` 所在的服务器，这张表说明其他所有数据的位置。客户端从这里查起，因此读写数据不需要 Master。请在节点的内容中找主机名。
      done:
        - { event: process/started, program: zkCli.sh }
    steps:
      - host: m1
        run: zkCli.sh ls /hbase
        expect:
          output:
            contains: "[backup-masters, draining, flush-table-proc, hbaseid, master, master-maintenance, meta-region-server, namespace, online-snapshot, rs, running, splitWAL, switch, table]"
        differs: B50 - neither /hbase/unassigned nor /hbase/region-in-transition is there any more
      - host: m1
        run: zkCli.sh ls /hbase/rs
        expect: { output: { matches: 'm1,16020,\d+, m2,16020,\d+, m3,16020,\d+' } }
        differs: B46 - the names have a port and a start code
      - host: m1
        run: zkCli.sh get /hbase/meta-region-server
        expect: { output: { contains: PBUF } }
        differs: B49 - it names the server of hbase:meta; there is no RootRegion

  - name: (3) a table with four regions
    lesson:
      text: |
        A region is a part of a table: all rows from a start key to an end key. Splitting at `g`, `n` and `t`
        gives four, which the master spreads over the servers. The row `anna` goes to the first region, and
        `tom` to the last.

        ZooKeeper only lists the name of the table. The table itself is in HDFS: look for a directory for each
        region, and for `.tabledesc`, its description.
      zh:
        name: (3) 有四个 region 的表
        text: |
          Region 是表的一部分，包含从起始键到结束键之间的所有行。在 `g`、`n`、`t` 处切分得到四个 Region，Master 把它们分配到各台服务器。`anna` 这一行属于第一个 Region，`tom` 属于最后一个。

          ZooKeeper 中只有表的名称，表本身保存在 HDFS 中：每个 Region 有一个目录，`.tabledesc` 是表的描述。
      done:
        - { regions: orders, open: 4 }
        - { row: anna, table: orders, is: tea }
        - { row: tom, table: orders, is: salt }
    steps:
      - host: m3
        run: hbase shell -n
        stdin: |
          create 'orders', 'o', SPLITS => ['g', 'n', 't']
          put 'orders', 'anna', 'o:item', 'tea'
          put 'orders', 'tom', 'o:item', 'salt'
          list
        expect: { output: { contains: orders } }
      - host: m1
        run: zkCli.sh ls /hbase/table
        expect: { output: { contains: "[hbase:meta, hbase:namespace, orders, rows]" } }
        within: 30s # the workload creates `rows` as soon as it finds a master
        shows: [B52, B59]
      - host: m1
        run: hdfs dfs -ls /hbase/data/default/orders
        expect: { output: { contains: .tabledesc } }
        differs: B53 - the descriptor and the data are in HDFS
      - { expect: { regions: orders, open: 4 } }

  - name: (4) a RegionServer and the master die
    lesson:
      text: |
        Kill the RegionServer on m3 and the active master. The backup master on m2 takes over, and finds that m3
        is gone. It has the write-ahead log of m3 split by region, and opens the regions on the other servers,
        which apply these edits.

        Your two rows were only in memory and in such logs. Scan the table, and look for `2 row(s)`: nothing is
        lost.
      zh:
        name: (4) RegionServer 和 Master 宕机
        text: |
          杀死 m3 上的 RegionServer 和 Active Master。m2 上的备用 Master 接管后发现 m3 已经宕机，于是安排按 Region 拆分 m3 的预写日志，再在其他服务器上打开这些 Region 并重放修改。

          你写入的两行数据只存在于内存和这样的日志中。扫描这张表，应当看到 `2 row(s)`：数据一行也没有丢。
      done:
        - { role: HMaster, host: m2, is: active }
        - { event: hbase/server-recovered }
        - { regions: orders, open: 4 }
    steps:
      - { fault: kill, process: HRegionServer, host: m3, as: death }
      - { fault: kill, process: HMaster, host: m1 }
      - { expect: { role: HMaster, host: m2, is: active }, within: 25s, since: death, shows: B45 }
      - expect: { event: hbase/server-recovered, times: 1 }
        within: 35s
        since: death
        shows: B48
      - host: m2
        run: hbase shell -n
        stdin: scan 'orders'
        expect: { output: { contains: [value=tea, value=salt, 2 row(s)] } }
      - { expect: { regions: orders, open: 4 } }
      - { wait: 3s }
eventually:
  - { measure: rows.lost, is: 0 }
  - { measure: rows.acknowledged, is: at least 50 }
