# yaml-language-server: $schema=../../schemas/scenario.json
name: Hadoop cannot find Java
exercise:
  message: "JAVA_HOME is not set and could not be found."
  task: "The DataNode on m3 serves again."
  hints:
    - "Hadoop's scripts read etc/hadoop/hadoop-env.sh first. Compare it with that of m1."
  reason: "Hadoop reads JAVA_HOME from etc/hadoop/hadoop-env.sh. A shell that is started by ssh does not have the variables of a login."
  fix: "Set JAVA_HOME in etc/hadoop/hadoop-env.sh on this host. In the exercise, Java is in /usr/lib/jvm/java-8-openjdk-amd64."
  zh:
    task: "让 m3 上的 DataNode 重新提供服务。"
    hints:
      - "Hadoop 的脚本会先读取 etc/hadoop/hadoop-env.sh。把它和 m1 上的比较。"
    reason: "Hadoop 从 etc/hadoop/hadoop-env.sh 读取 JAVA_HOME。通过 ssh 启动的 shell 没有登录时的环境变量。"
    fix: "在这台主机的 etc/hadoop/hadoop-env.sh 中设置 JAVA_HOME。练习中 Java 位于 /usr/lib/jvm/java-8-openjdk-amd64。"
cluster: ../ha-hdfs/cluster.yaml
timeline:
  - { host: m1, run: echo order 4711 | hdfs dfs -put - /orders }
  - { host: m3, run: hdfs --daemon stop datanode }
  - { host: m3, run: "echo 'export JAVA_HOME=' >> /root/hadoop-3.3.6/etc/hadoop/hadoop-env.sh" }
  - as: symptom
    host: m3
    run: hdfs --daemon start datanode
    exit: 1
    expect: { output: { contains: JAVA_HOME is not set and could not be found. } }
  - as: fix
    host: m3
    run: |
      echo 'export JAVA_HOME=/usr/lib/jvm/java-8-openjdk-amd64' >> /root/hadoop-3.3.6/etc/hadoop/hadoop-env.sh
      hdfs --daemon start datanode
  - { wait: 10s }
eventually:
  - goal: "The DataNode on m3 serves"
    zh: "m3 上的 DataNode 提供服务"
    holds: { role: DataNode, host: m3, is: serving }
  - keep: "The file /orders can still be read"
    zh: "文件 /orders 仍然可以读取"
    holds:
      - { hdfs: /orders, length: 11 }
      - { host: m1, run: timeout 30 hdfs dfs -cat /orders, expect: { contains: order 4711 } }
