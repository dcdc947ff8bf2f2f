# `cluster: redundant` waits for a restarted JournalNode, for a standby in safe mode, and for a block report.
name: the gate waits for JournalNodes, standbys and block reports
cluster:
  hosts:
    "m[1:2]": { roles: [NameNode, DFSZKFailoverController, JournalNode] }
    m3: { roles: [QuorumPeerMain, JournalNode, DataNode] }
  conf:
    hdfs-site.xml: { dfs.ha.log-roll.period: 3600 } # only the steps roll the edit log
let: { spare: standby NameNode }
timeline:
  - { host: m3, run: hdfs dfs -put /etc/hostname /a }
  - { expect: { cluster: redundant, except: [/] }, within: 1m }

  - { fault: restart, process: JournalNode, host: m3 }
  - { expect: { cluster: whole }, within: 1m }
  - { host: m3, run: hdfs dfs -mkdir /b }
  - { expect: { not: { cluster: redundant, except: [/] } } }
  - { host: m3, run: hdfs dfsadmin -rollEdits > /dev/null }
  - { expect: { cluster: redundant, except: [/] }, within: 10s }

  - { host: m3, run: "hdfs dfsadmin -fs hdfs://${{ spare.host }}:8020 -safemode enter" }
  - { expect: [{ cluster: whole }, { not: { cluster: redundant, except: [/] } }] }
  - { host: m3, run: "hdfs dfsadmin -fs hdfs://${{ spare.host }}:8020 -safemode leave" }
  - { fault: restart, process: DataNode, host: m3 }
  - { expect: { cluster: redundant, except: [/] }, within: 1m }
