# yaml-language-server: $schema=../../schemas/scenario.json
# The active NameNode stops responding, but does not exit. Its host still accepts connections, so
# every caller waits: the health check for 45 s (starting up to 1 s later), the thread dump request
# for 20 s, and the step-down request for 5 s. A client waits forever, because
# ipc.client.rpc-timeout.ms is 0. /bin/true stops nothing, so the old NameNode still considers
# itself active when it resumes. The JournalNodes reject its first write, and it exits.
name: a paused NameNode still acts as active when it resumes
cluster: ./cluster.yaml
let: { old: active NameNode, new: standby NameNode }
workloads:
  writer: { workload: hdfs-ha/append, host: m3, path: /orders.log, every: 200ms }
timeline:
  - { wait: 3s }
  - { fault: pause, process: NameNode, host: old, as: pause }
  - expect: { role: NameNode, host: new, is: active }
    within: 70s..73s
    since: pause
  - expect: { count: active NameNode, is: 2 }
    note: the sleeper still believes; the journals have promised a later epoch
  - heal: pause
  - name: the old one goes on, and nobody takes an edit of it
    never: { event: journalnode/edit-accepted, from: old }
    steps:
      - expect:
          - { event: hdfs-ha/aborted, host: old, since: pause }
          - { process: NameNode, host: old, is: gone }
        within: 10s
        note: its first write is the waiting client's, or the end of its segment when it is to step down
      - { host: old, run: hdfs --daemon start namenode }
      - expect:
          - { role: NameNode, host: new, is: active }
          - { role: NameNode, host: old, is: standby }
        within: 15s
      - wait: 10s
eventually:
  - { measure: writer.lost, is: 0 }
  - { measure: writer.longest-gap, is: at most 90s }
