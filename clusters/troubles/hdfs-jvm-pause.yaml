# yaml-language-server: $schema=../../schemas/scenario.json
name: the active NameNode's JVM pauses for a minute
exercise:
  message: "Detected pause in JVM or host machine"
  task: "The NameNode that stood still runs again, as the standby."
  hints:
    - "Is its process still there? Its log says what it noticed last."
  reason: "The whole process did not run for that long. With `GC pool` on the next line, its heap is too small. With `No GCs detected`, the host swapped or its virtual machine was stopped. A long pause looks like death to others: sessions expire, and another NameNode or RegionServer takes over."
  fix: "Start the daemon again if it has ended. Then give it more heap, or keep the host from swapping."
  zh:
    task: "让停顿过的 NameNode 作为 standby 重新运行。"
    hints:
      - "它的进程还在吗？日志里有它最后发现的情况。"
    reason: "整个进程在这段时间内没有运行。下一行是 GC pool 时，说明堆太小；是 No GCs detected 时，说明主机在使用交换分区或虚拟机被暂停。长时间停顿在别人看来就是死亡：会话过期，另一个 NameNode 或 RegionServer 接替。"
    fix: "如果守护进程已结束，就重新启动它。然后增大堆，或避免主机使用交换分区。"
cluster: ../ha-hdfs/cluster.yaml
timeline:
  - { host: m1, run: echo order 4711 | hdfs dfs -put - /orders }
  - let: { old: active NameNode, new: standby NameNode }
  - { fault: pause, process: NameNode, host: old, as: pause }
  - { host: m3, run: hdfs dfs -mkdir /orders & }
  - { expect: { role: NameNode, host: new, is: active }, within: 80s }
  - heal: pause
  - expect: { log: NameNode, host: old, contains: Detected pause in JVM or host machine }
    within: 5s
  - { expect: { process: NameNode, host: old, is: gone }, within: 10s }
  - { as: symptom, host: new, run: hdfs haadmin -getAllServiceState, exit: any }
  - { as: fix, host: old, run: hdfs --daemon start namenode }
  - { wait: 10s }
eventually:
  - goal: "The NameNode that stood still is standby"
    zh: "曾经停顿的 NameNode 为 standby"
    holds: { role: NameNode, host: old, is: standby }
  - keep: "The file /orders can still be read"
    zh: "文件 /orders 仍然可以读取"
    holds:
      - { hdfs: /orders, length: 11 }
      - { host: m1, run: timeout 30 hdfs dfs -cat /orders, expect: { contains: order 4711 } }
