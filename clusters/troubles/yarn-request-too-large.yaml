# yaml-language-server: $schema=../../schemas/scenario.json
name: an ApplicationMaster requests more than the maximum container memory
exercise:
  message: "Invalid resource request! Cannot allocate containers as requested resource is greater than maximum allowed allocation."
  task: "A `wordcount` job has counted the words of /input, which is in HDFS. Its program is in /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar."
  hints:
    - "The message has two sizes: what the job asks for, and what is allowed."
  reason: "The ApplicationMaster of MapReduce asks for 1536 MB by default. The limits are yarn.scheduler.maximum-allocation-mb and the largest NodeManager."
  fix: "Ask for less with yarn.app.mapreduce.am.resource.mb, and for a smaller heap with yarn.app.mapreduce.am.command-opts. Or raise yarn.scheduler.maximum-allocation-mb, and yarn.nodemanager.resource.memory-mb if needed, and restart YARN."
  zh:
    task: "用 wordcount 作业统计 HDFS 文件 /input 中的单词。程序在 /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar 中。"
    hints:
      - "消息里有两个大小：作业申请的和允许的。"
    reason: "MapReduce 的 ApplicationMaster 默认申请 1536 MB 内存。上限是 yarn.scheduler.maximum-allocation-mb 和内存最大的 NodeManager。"
    fix: "用 yarn.app.mapreduce.am.resource.mb 减少申请的内存，并用 yarn.app.mapreduce.am.command-opts 减小堆。或者调高 yarn.scheduler.maximum-allocation-mb（必要时还有 yarn.nodemanager.resource.memory-mb），然后重启 YARN。"
cluster:
  extends: ../yarn-ha/one-host.yaml
  conf: { yarn-site.xml: { yarn.scheduler.maximum-allocation-mb: 1024 } }
timeline:
  - { host: m1, run: hdfs dfs -put /etc/hosts /input }
  - as: symptom
    host: m1
    run: yarn jar /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar wordcount /input /output
    exit: 255
    expect:
      output:
        contains: Invalid resource request! Cannot allocate containers as requested resource is greater than maximum allowed allocation.
  - as: fix
    host: m1
    run: yarn jar /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar wordcount -D yarn.app.mapreduce.am.resource.mb=1024 -D yarn.app.mapreduce.am.command-opts=-Xmx400m /input /output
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
