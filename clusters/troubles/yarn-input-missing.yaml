# yaml-language-server: $schema=../../schemas/scenario.json
name: a job fails because its input path does not exist
exercise:
  message: "Input path does not exist: hdfs://m1:9000/user/root/input"
  task: "A `wordcount` job has counted the words of /etc/hosts. Its program is in /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar."
  hints:
    - "A path without `/` at its beginning is below /user/root, in HDFS."
  reason: "Jobs read HDFS, not the local disk. A path without a slash at its beginning is below /user/NAME, the home directory in HDFS."
  fix: "Look with `hdfs dfs -ls` where the input is. Copy it there with `hdfs dfs -put`, or give the job the full path."
  zh:
    task: "用 wordcount 作业统计 /etc/hosts 中的单词。程序在 /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar 中。"
    hints:
      - "不以 / 开头的路径位于 HDFS 的 /user/root 之下。"
    reason: "作业读取的是 HDFS，而不是本地磁盘。不以斜杠开头的路径位于 HDFS 的主目录 /user/用户名 之下。"
    fix: "用 hdfs dfs -ls 查看输入文件在哪里。用 hdfs dfs -put 把它上传到该位置，或者在作业中写完整路径。"
cluster: ../yarn-ha/one-host.yaml
timeline:
  - as: symptom
    host: m1
    run: yarn jar /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar wordcount input output
    exit: 255
    expect:
      output: { contains: "Input path does not exist: hdfs://m1:9000/user/root/input" }
  - as: fix
    host: m1
    run: |
      hdfs dfs -mkdir -p /user/root
      hdfs dfs -put /etc/hosts input
      yarn jar /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar wordcount input output
    within: 60s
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
