# yaml-language-server: $schema=../../schemas/scenario.json
name: a job is rejected because its queue does not exist
exercise:
  message: "submitted by user root to unknown queue: reports"
  task: "A `wordcount` job has counted the words of /input. Its program is in /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar."
  hints:
    - "`mapred queue -list` shows the queues."
  reason: "The queues are those of capacity-scheduler.xml on the ResourceManager. The job names another one in mapreduce.job.queuename."
  fix: "Leave the option out, or name a queue that exists. For a new queue, change capacity-scheduler.xml and run `yarn rmadmin -refreshQueues`."
  zh:
    task: "用 wordcount 作业统计 /input 中的单词。程序在 /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar 中。"
    hints:
      - "mapred queue -list 显示所有队列。"
    reason: "队列由 ResourceManager 上的 capacity-scheduler.xml 定义，而作业的 mapreduce.job.queuename 写了别的队列。"
    fix: "去掉这个选项，或者写一个存在的队列。要增加新队列，就修改 capacity-scheduler.xml 并执行 yarn rmadmin -refreshQueues。"
cluster: ../yarn-ha/one-host.yaml
timeline:
  - { host: m1, run: hdfs dfs -put /etc/hosts /input }
  - as: symptom
    host: m1
    run: yarn jar /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar wordcount -D mapreduce.job.queuename=reports /input /output
    exit: 255
    expect: { output: { contains: "submitted by user root to unknown queue: reports" } }
  - as: fix
    host: m1
    run: yarn jar /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar wordcount /input /output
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
