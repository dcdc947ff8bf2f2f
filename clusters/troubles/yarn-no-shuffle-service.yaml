# yaml-language-server: $schema=../../schemas/scenario.json
name: NodeManagers are missing the MapReduce shuffle service
exercise:
  message: "The auxService:mapreduce_shuffle does not exist"
  task: "The map and reduce tasks of a `wordcount` job succeed. Its input is /input in HDFS, its program is in /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar."
  hints:
    - "Search yarn-site.xml for `aux-services`. A NodeManager reads it when it starts."
  reason: "Reduce tasks fetch the output of map tasks from a service in the NodeManager. yarn.nodemanager.aux-services in yarn-site.xml does not name this service."
  fix: "Set yarn.nodemanager.aux-services to mapreduce_shuffle on every NodeManager, and restart the NodeManagers."
  zh:
    task: "让一个 wordcount 作业的 map 和 reduce 任务都成功。输入是 HDFS 文件 /input，程序在 /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar 中。"
    hints:
      - "在 yarn-site.xml 中查找 aux-services。NodeManager 在启动时读取它。"
    reason: "reduce 任务通过 NodeManager 中的一个服务获取 map 任务的输出。yarn-site.xml 中的 yarn.nodemanager.aux-services 没有写上这个服务。"
    fix: "在每个 NodeManager 上把 yarn.nodemanager.aux-services 设为 mapreduce_shuffle，然后重启 NodeManager。"
cluster:
  extends: ../yarn-ha/one-host.yaml
  without: { warning: yarn-ha/no-shuffle, because: that is what happens here }
  conf: { yarn-site.xml: { yarn.nodemanager.aux-services: "" } }
timeline:
  - { host: m1, run: hdfs dfs -put /etc/hosts /input }
  - as: symptom
    host: m1
    run: yarn jar /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar wordcount /input /output
    within: 60s
    exit: 1
    expect: { output: { contains: "The auxService:mapreduce_shuffle does not exist" } }
  - as: fix
    host: m1
    run: |
      sed -i 's|<value></value>|<value>mapreduce_shuffle</value>|' /root/hadoop-3.3.6/etc/hadoop/yarn-site.xml
      yarn --daemon stop nodemanager
      yarn --daemon start nodemanager
      yarn jar /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar wordcount /input /output2
    within: 90s
eventually:
  - goal: "The job has succeeded on YARN"
    zh: "作业已在 YARN 上成功完成"
    holds:
      - { application: word count, is: FINISHED }
      - { event: process/exited, program: YarnChild, code: 0, since: symptom }
      - host: m1
        run: "timeout 60 yarn application -list -appStates FINISHED | grep 'word count.*SUCCEEDED'"
  - goal: "HDFS has the counted words"
    zh: "HDFS 中有单词计数的结果"
    holds:
      - host: m1
        run: "timeout 30 hdfs dfs -cat $(hdfs dfs -find / -name part-r-00000)"
        expect: { contains: "localhost\t" }
