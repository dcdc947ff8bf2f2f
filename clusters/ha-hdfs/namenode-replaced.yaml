# yaml-language-server: $schema=../../schemas/scenario.json
# The standby NameNode's host comes back with a new address. Its name is missing from DNS for a while,
# as happens with a pod that is not ready. DataNodes drop the old address, and keep retrying the lookup.
name: a NameNode with a new address can take over
cluster: ./cluster.yaml
start: running
uptime: 1m # so that no JVM still has the old address from its start
let: { old: active NameNode, moved: standby NameNode }
timeline:
  - { host: m3, run: echo data | hdfs dfs -put - /file }
  - { fault: unresolvable, host: moved, as: missing }
  - host: moved
    run: for daemon in zkfc namenode datanode journalnode; do hdfs --daemon stop $daemon; done; zkServer.sh stop
  - { fault: replace, host: moved, for: 2s, as: gone }
  - wait: gone
  - expect: { log: DataNode, host: m3, contains: Address change detected }
    within: 60s
    since: missing
  - host: moved
    run: zkServer.sh start; for daemon in journalnode datanode namenode zkfc; do hdfs --daemon start $daemon; done
  - { expect: { role: NameNode, host: moved, is: standby }, within: 30s }
  - { host: m3, run: "getent hosts ${{ moved.host }}", exit: 2 }
  - { heal: missing }
  - { wait: 1ms, as: listed }
  - expect: { log: DataNode, host: m3, contains: "/192.168.0.5:9000" }
    within: 12s
    since: listed
    note: a JVM caches a failed look-up for 10 s
  - { wait: 40s, note: the DataNodes report their blocks }
  - { fault: kill, process: NameNode, host: old, as: crash }
  - { expect: { role: NameNode, host: moved, is: active }, within: 60s, since: crash }
  - { host: m3, run: hdfs dfs -cat /file, expect: data }
