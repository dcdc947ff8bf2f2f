# yaml-language-server: $schema=../../schemas/scenario.json
name: a job fails because its output directory already exists
exercise:
  message: "Output directory hdfs://m1:9000/output already exists"
  task: "A `wordcount` job has counted the words of /input, which is in HDFS. Its program is in /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar."
  hints:
    - "A job creates its output directory itself."
  reason: "A MapReduce job does not overwrite results. The directory is left from an earlier run, or somebody created it."
  fix: "Remove the directory with `hdfs dfs -rm -r DIRECTORY`, or name another one. Then run the job again."
  zh:
    task: "用 wordcount 作业统计 HDFS 文件 /input 中的单词。程序在 /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar 中。"
    hints:
      - "作业会自己创建输出目录。"
    reason: "MapReduce 作业不会覆盖已有的结果。这个目录是上一次运行留下的，或者是有人创建的。"
    fix: "用 hdfs dfs -rm -r DIRECTORY 删除该目录，或者换一个输出目录，然后重新运行作业。"
cluster: ../yarn-ha/one-host.yaml
timeline:
  - host: m1
    run: |
      hdfs dfs -put /etc/hosts /input
      hdfs dfs -mkdir /output
  - as: symptom
    host: m1
    run: yarn jar /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar wordcount /input /output
    exit: 255
    expect: { output: { contains: "Output directory hdfs://m1:9000/output already exists" } }
  - as: fix
    host: m1
    run: |
      hdfs dfs -rm -r /output
      yarn jar /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar wordcount /input /output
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
