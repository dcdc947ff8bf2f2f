# yaml-language-server: $schema=../../schemas/scenario.json
name: a job waits because the only node's disk is full
exercise:
  message: "1/1 local-dirs usable space is below configured utilization percentage/no more usable space"
  task: "The `wordcount` job, which stays in the state ACCEPTED, runs to its end. Nobody needs the files in /var."
  hints:
    - "`yarn node -list -all` shows the state of each node, and `yarn node -status` the reason."
  reason: "The disk of the NodeManager is more than 90% full or, in the words of Hadoop 2 (`are bad`), perhaps not writable. The node is UNHEALTHY, and gets no containers."
  fix: "Make space: `df -h` and `du` show where. The NodeManager looks again every two minutes. yarn.nodemanager.disk-health-checker.max-disk-utilization-per-disk-percentage is the limit."
  zh:
    task: "wordcount 作业一直停留在 ACCEPTED 状态。让它运行完成。/var 中的文件没有人需要。"
    hints:
      - "yarn node -list -all 显示每个节点的状态，yarn node -status 显示原因。"
    reason: "NodeManager 的磁盘使用率超过了 90%。节点处于 UNHEALTHY 状态，不会分配到容器。"
    fix: "腾出空间，用 df -h 和 du 查找。NodeManager 每两分钟重新检查一次。上限是 yarn.nodemanager.disk-health-checker.max-disk-utilization-per-disk-percentage。"
cluster:
  extends: ../yarn-ha/one-host.yaml
  disk: { capacity: 120MB }
  conf:
    hdfs-site.xml: # HDFS is content with less
      dfs.namenode.resource.du.reserved: 0
      dfs.blocksize: 1m
timeline:
  - host: m1
    run: |
      hdfs dfs -put /etc/hosts /input
      dd if=/dev/zero of=/var/dump1 bs=1M count=60
      dd if=/dev/zero of=/var/dump2 bs=1M count=45
  - { expect: { event: yarn-ha/node, state: UNHEALTHY }, within: 2m }
  - as: symptom
    host: m1
    run: |
      yarn jar /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar wordcount /input /output > /tmp/job.txt 2>&1 &
      yarn node -status $(yarn node -list -all | grep -o 'm1:[0-9]*' | head -n 1)
    expect:
      output:
        contains: 1/1 local-dirs usable space is below configured utilization percentage/no more usable space
  - { as: fix, host: m1, run: rm /var/dump1 /var/dump2 }
  - { wait: 150s }
eventually:
  - goal: "The job has succeeded on YARN"
    zh: "作业已在 YARN 上成功完成"
    holds:
      - { application: word count, is: FINISHED }
      - host: m1
        run: "timeout 60 yarn application -list -appStates FINISHED | grep 'word count.*SUCCEEDED'"
  - goal: "HDFS has the counted words"
    zh: "HDFS 中有单词计数的结果"
    holds:
      - host: m1
        run: "timeout 30 hdfs dfs -cat $(hdfs dfs -find / -name part-r-00000)"
        expect: { contains: "localhost\t" }
