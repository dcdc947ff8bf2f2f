# yaml-language-server: $schema=../../schemas/scenario.json
name: a paused NameNode aborts on its first write after resuming
exercise:
  message: "is less than the last promised epoch"
  task: "One NameNode is active, and the other is standby."
  hints:
    - "Read the end of the log of the NameNode that does not answer."
  reason: "While this NameNode stood still, the other one took over, and the JournalNodes promised it a new epoch. They refuse edits of the old epoch. So the NameNode ends, and no edit that it has confirmed is lost."
  fix: "Start it again. It becomes the standby. Look for the pause: garbage collection, a suspended virtual machine, or a lost network."
  zh:
    task: "让一个 NameNode 处于 active 状态，另一个处于 standby 状态。"
    hints:
      - "阅读没有响应的那个 NameNode 的日志末尾。"
    reason: "这个 NameNode 停顿期间，另一个已经接替，并从 JournalNode 得到了新的 epoch。JournalNode 拒绝旧 epoch 的编辑日志，所以它退出，已经确认的编辑不会丢失。"
    fix: "重新启动它，它会成为 standby。再查找停顿的原因：垃圾回收、虚拟机被挂起，或者网络中断。"
cluster: ../ha-hdfs/cluster.yaml
timeline:
  - { host: m1, run: echo order 4711 | hdfs dfs -put - /orders }
  - { let: { old: active NameNode, new: standby NameNode } }
  - { fault: pause, process: NameNode, host: old, as: pause }
  - { host: m3, run: hdfs dfs -mkdir /reports & }
  - { expect: { role: NameNode, host: new, is: active }, within: 80s }
  - { heal: pause }
  - expect:
      log: NameNode
      host: old
      contains: "is less than the last promised epoch"
    within: 10s
  - { as: symptom, host: new, run: hdfs haadmin -getAllServiceState, exit: any }
  - { as: fix, host: old, run: hdfs --daemon start namenode }
  - { wait: 10s }
eventually:
  - goal: "One NameNode is active, and one is standby"
    zh: "一个 NameNode 为 active，另一个为 standby"
    holds:
      - { count: active NameNode, is: 1 }
      - { count: standby NameNode, is: 1 }
  - keep: "The file /orders can still be read"
    zh: "文件 /orders 仍然可以读取"
    holds:
      - { hdfs: /orders, length: 11 }
      - { host: m1, run: timeout 30 hdfs dfs -cat /orders, expect: { contains: order 4711 } }
