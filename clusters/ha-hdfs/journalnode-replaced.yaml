# yaml-language-server: $schema=../../schemas/scenario.json
# A JournalNode's host comes back with a new address. The NameNode resolves the name again only
# after a connection to the old address has timed out, and resumes writing to it after the next
# roll. A NameNode that still has the old address in its DNS cache (30 s) rejects the host's
# DataNode for as long as their connection lasts, so the DataNode needs another restart.
name: a NameNode finds a JournalNode at its new address
cluster: ./cluster.yaml
start: running
let: { writer: active NameNode }
timeline:
  - {
      host: m3,
      run: hdfs --daemon stop journalnode && hdfs --daemon stop datanode && zkServer.sh stop,
    }
  - { fault: replace, host: m3, for: 2s, as: gone }
  - wait: gone
  - {
      host: m3,
      run: zkServer.sh start && hdfs --daemon start journalnode && hdfs --daemon start datanode,
    }
  - { host: m1, run: hdfs dfs -mkdir /before && hdfs dfsadmin -rollEdits }
  - expect:
      log: NameNode
      host: writer
      contains: "Address change detected. Old: m3/192.168.0.4:8485 New: m3/192.168.0.5:8485"
    within: 19s..60s
    note: ipc.client.connect.timeout is 20 s
    since: gone
  - { wait: 5s }
  - { host: m1, run: hdfs dfsadmin -rollEdits }
  - { fault: stop, process: JournalNode, host: m1 }
  - { host: m1, run: hdfs dfs -mkdir /after, note: the quorum now needs m3 }
  - { expect: { role: NameNode, host: writer, is: active } }
  - { wait: 10s, note: the cached address expires }
  - { host: m3, run: hdfs --daemon stop datanode && hdfs --daemon start datanode }
  - { expect: { role: DataNode, host: m3, is: serving }, within: 30s }
  - host: m1
    run: hdfs dfsadmin -report | grep '^Name:' | sort
    expect: { contains: 192.168.0.5:9866 }
