# yaml-language-server: $schema=../../schemas/scenario.json
name: HDFS stays read-only after the NameNode's disk was full
exercise:
  message: "Resources are low on NN. Please add or free up more resources"
  mode: hdfs-ha/safe-mode-after-full-disk
  task: "The directory /reports exists in HDFS."
  hints:
    - "`df -h` shows the free space."
  reason: "A NameNode stops writing when the disk of its edits has less than 100 MB left. In the exercise, a dump of 60 MB fills it. Space alone does not end safe mode."
  fix: "Make space, and type `hdfs dfsadmin -safemode leave`. In the exercise, `rm /var/dump` makes it."
  zh:
    task: "在 HDFS 中创建目录 /reports。"
    hints:
      - "df -h 显示剩余空间。"
    reason: "编辑日志所在的磁盘剩余空间少于 100 MB 时，NameNode 停止写入。练习中是一个 60 MB 的转储文件占满了磁盘。仅仅腾出空间并不会结束安全模式。"
    fix: "腾出空间，练习中是 rm /var/dump，再执行 hdfs dfsadmin -safemode leave。"
cluster:
  extends: ../yarn-ha/one-host.yaml
  disk: { capacity: 160MB }
timeline:
  - { host: m1, run: dd if=/dev/zero of=/var/dump bs=1M count=60 }
  - expect:
      log: NameNode
      host: m1
      contains: Resources are low on NN. Please add or free up more resources
    within: 10s
  - { as: symptom, host: m1, run: hdfs dfs -mkdir /reports, exit: 1 }
  - as: fix
    host: m1
    run: |
      rm /var/dump
      hdfs dfsadmin -safemode leave
      hdfs dfs -mkdir /reports
eventually:
  - goal: "The directory /reports exists in HDFS"
    zh: "HDFS 中存在目录 /reports"
    holds: { hdfs: /reports, directory: true }
  - goal: "HDFS stays out of safe mode"
    zh: "HDFS 不再回到安全模式"
    holds:
      - host: m1
        run: "sleep 10; timeout 30 hdfs dfsadmin -safemode get"
        expect: { contains: "OFF" }
