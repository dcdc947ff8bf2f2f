# yaml-language-server: $schema=../../schemas/scenario.json
name: containers cannot find the MapReduce classes
exercise:
  message: "Could not find or load main class org.apache.hadoop.mapreduce.v2.app.MRAppMaster"
  task: "A `wordcount` job has counted the words of /input, which is in HDFS. Its program is in /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar."
  hints:
    - "Read the whole message: it names three keys."
  reason: "The class path of jobs begins with $HADOOP_MAPRED_HOME. Containers do not have this variable, unless mapred-site.xml sets it."
  fix: "Set yarn.app.mapreduce.am.env, mapreduce.map.env and mapreduce.reduce.env in mapred-site.xml to `HADOOP_MAPRED_HOME=` and the directory of Hadoop. In the exercise, that is /root/hadoop-3.3.6."
  zh:
    task: "用 wordcount 作业统计 HDFS 文件 /input 中的单词。程序在 /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar 中。"
    hints:
      - "读完整条消息：它提到了三个配置项。"
    reason: "作业的类路径以 $HADOOP_MAPRED_HOME 开头。如果 mapred-site.xml 没有设置这个变量，容器中就没有它。"
    fix: "在 mapred-site.xml 中把 yarn.app.mapreduce.am.env、mapreduce.map.env 和 mapreduce.reduce.env 都设为 HADOOP_MAPRED_HOME= 加上 Hadoop 的安装目录。练习中是 /root/hadoop-3.3.6。"
cluster:
  extends: ../yarn-ha/one-host.yaml
  without: { warning: yarn-ha/mapred-home, because: that is what happens here }
  conf:
    mapred-site.xml:
      # The default of Hadoop.
      mapreduce.application.classpath: >-
        $HADOOP_MAPRED_HOME/share/hadoop/mapreduce/*,$HADOOP_MAPRED_HOME/share/hadoop/mapreduce/lib/*
timeline:
  - { host: m1, run: hdfs dfs -put /etc/hosts /input }
  - as: symptom
    host: m1
    run: yarn jar /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar wordcount /input /output
    within: 60s
    exit: 1
    expect:
      output:
        contains: Could not find or load main class org.apache.hadoop.mapreduce.v2.app.MRAppMaster
  - as: fix
    host: m1
    run: |
      for key in yarn.app.mapreduce.am.env mapreduce.map.env mapreduce.reduce.env; do
        property="<property><name>$key</name><value>HADOOP_MAPRED_HOME=/root/hadoop-3.3.6</value></property>"
        sed -i "s|</configuration>|$property&|" /root/hadoop-3.3.6/etc/hadoop/mapred-site.xml
      done
      yarn jar /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar wordcount /input /output
    within: 90s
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
