# yaml-language-server: $schema=../../../schemas/scenario.json
# HBASE-24632, fixed in 2.4.0: the logs of dead servers vanished, although replication still needed them.
# - After a log had been split by a procedure, the master deleted it.
# - Fix: it moves the log to oldWALs. The log cleaner deletes it there after ten minutes, unless it is still needed.
name: a dead RegionServer's WAL is archived instead of deleted
cluster: ../cluster.yaml
matrix: { behaviour: [fixed, old] }
timeline:
  - { fault: hbase/behaviour, of: HBASE-24632, is: "${{ matrix.behaviour }}" }
  - { fault: kill, process: HRegionServer, host: m3 }
  - { wait: { event: hbase/server-recovered }, within: 15s }
  - host: m1
    run: hdfs dfs -ls /hbase/oldWALs
    expect: { output: { contains: "m3%2C16020%2C" } }
    as: logs
fails: { by: logs, when: { behaviour: old } }
