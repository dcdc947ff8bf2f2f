# yaml-language-server: $schema=../../schemas/scenario.json
name: a NameNode fails to start because it cannot resolve one JournalNode
exercise:
  message: "Unable to construct journal"
  task: "The NameNode on m2 is a standby."
  hints:
    - "Read the log of the NameNode on m2."
    - "Compare /etc/hosts on m2 and m1."
  reason: "A NameNode resolves the names of all JournalNodes when it starts and when it becomes active. One unknown name ends it, even if a majority is known."
  fix: 'Add the name after "UnknownHostException" to /etc/hosts or DNS, and start the NameNode. Check the other NameNode too: it would fail at the next failover.'
  zh:
    task: "让 m2 上的 NameNode 成为 standby。"
    hints:
      - "阅读 m2 上 NameNode 的日志。"
      - "比较 m2 和 m1 上的 /etc/hosts。"
    reason: "NameNode 在启动和切换为 active 时会解析所有 JournalNode 的主机名。只要有一个解析不了，它就会退出，即使多数节点可以解析。"
    fix: "把 UnknownHostException 后面的主机名加入 /etc/hosts 或 DNS，再启动 NameNode。另一个 NameNode 也要检查，否则它会在下次切换时失败。"
cluster: ../ha-hdfs/cluster.yaml
timeline:
  - { host: m1, run: echo order 4711 | hdfs dfs -put - /orders }
  - host: m2
    run: |
      hdfs --daemon stop namenode
      sed -i /m3/d /etc/hosts
      hdfs --daemon start namenode || true
  - expect: { log: NameNode, host: m2, contains: Unable to construct journal }
    within: 10s
  - { as: symptom, host: m2, run: jps }
  - as: fix
    host: m2
    run: |
      echo 192.168.0.4 m3 >> /etc/hosts
      hdfs --daemon start namenode
  - { wait: 10s }
eventually:
  - goal: "The NameNode on m2 is standby"
    zh: "m2 上的 NameNode 为 standby"
    holds: { role: NameNode, host: m2, is: standby }
  - keep: "The file /orders can still be read"
    zh: "文件 /orders 仍然可以读取"
    holds:
      - { hdfs: /orders, length: 11 }
      - { host: m1, run: timeout 30 hdfs dfs -cat /orders, expect: { contains: order 4711 } }
  - keep: "It still writes to three JournalNodes"
    zh: "它仍然写入三个 JournalNode"
    holds: { host: m2, run: "hdfs getconf -confKey dfs.namenode.shared.edits.dir | grep ';.*;'" }
