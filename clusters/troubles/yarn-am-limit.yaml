# yaml-language-server: $schema=../../schemas/scenario.json
name: a second job waits although there is enough memory
exercise:
  message: "Queue's AM resource limit exceeded."
  task: "The second job, `word count`, ends while the first one still runs."
  hints:
    - "`yarn application -status` shows the limit of the queue, and what its ApplicationMasters use."
  reason: "A queue may use a tenth of its memory for ApplicationMasters. Those that run have taken that. So a small cluster runs one job at a time."
  fix: "Raise yarn.scheduler.capacity.maximum-am-resource-percent in capacity-scheduler.xml on the ResourceManager, for example to 0.5, and run `yarn rmadmin -refreshQueues`."
  zh:
    task: "让第二个作业 word count 在第一个作业仍在运行时完成。"
    hints:
      - "yarn application -status 显示队列的上限，以及 ApplicationMaster 已经使用的资源。"
    reason: "一个队列只能用十分之一的内存运行 ApplicationMaster，正在运行的作业已经用完了。所以小集群一次只运行一个作业。"
    fix: "在 ResourceManager 的 capacity-scheduler.xml 中调高 yarn.scheduler.capacity.maximum-am-resource-percent，例如设为 0.5，再执行 yarn rmadmin -refreshQueues。"
cluster: ../yarn-ha/one-host.yaml
let: { jar: /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar }
timeline:
  - host: m1
    run: |
      hdfs dfs -put /etc/hosts /input
      yarn jar /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-client-jobclient-3.3.6-tests.jar sleep -m 1 -r 1 -mt 3000000 > /tmp/first.txt 2>&1 &
      sleep 10
      yarn jar ${{ jar }} wordcount /input /output > /tmp/second.txt 2>&1 &
      sleep 5
  - as: symptom
    host: m1
    run: yarn application -status $(yarn application -list -appStates ACCEPTED | grep -o 'application_[0-9_]*')
    expect: { output: { contains: Queue's AM resource limit exceeded. } }
  - as: fix
    host: m1
    run: |
      sed -i '/maximum-am-resource-percent/,/value/s/0.1/0.5/' /root/hadoop-3.3.6/etc/hadoop/capacity-scheduler.xml
      yarn rmadmin -refreshQueues
  - { wait: 30s }
eventually:
  - goal: "The job `word count` has ended"
    zh: "作业 word count 已结束"
    holds: { application: word count, is: FINISHED }
  - keep: "The first job still runs"
    zh: "第一个作业仍在运行"
    holds: { application: Sleep job, is: RUNNING }
