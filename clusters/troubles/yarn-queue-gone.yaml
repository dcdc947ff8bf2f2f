# yaml-language-server: $schema=../../schemas/scenario.json
name: a failover kills the jobs in a queue that the standby does not have
exercise:
  message: "which no longer exists after restart."
  task: "A `pi` job has finished in the queue etl. Its program is in /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar."
  hints:
    - "Compare capacity-scheduler.xml on m1 and m2."
  reason: "`yarn rmadmin -refreshQueues` reads the file of the active ResourceManager only. One that takes over reads its own, and kills the jobs whose queue is not there."
  fix: "Copy capacity-scheduler.xml to all ResourceManagers whenever you change it. Refresh the queues, and submit the jobs again."
  zh:
    task: "让一个 pi 作业在队列 etl 中运行完成。程序在 /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar 中。"
    hints:
      - "比较 m1 和 m2 上的 capacity-scheduler.xml。"
    reason: "yarn rmadmin -refreshQueues 只读取 active 的 ResourceManager 上的文件。接管的一方读取自己的文件，并杀死队列不存在的作业。"
    fix: "每次修改 capacity-scheduler.xml 后都把它复制到所有 ResourceManager。刷新队列，再重新提交作业。"
cluster: ../yarn-ha/cluster.yaml
let: { old: active ResourceManager, new: standby ResourceManager }
timeline:
  - write: /root/hadoop-3.3.6/etc/hadoop/capacity-scheduler.xml
    host: old
    content: |
      <configuration>
      <property><name>yarn.scheduler.capacity.root.queues</name><value>default,etl</value></property>
      <property><name>yarn.scheduler.capacity.root.default.capacity</name><value>70</value></property>
      <property><name>yarn.scheduler.capacity.root.etl.capacity</name><value>30</value></property>
      </configuration>
  - host: m3
    run: |
      yarn rmadmin -refreshQueues
      yarn jar /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-client-jobclient-3.3.6-tests.jar sleep -D mapreduce.job.queuename=etl -m 1 -r 0 -mt 60000 > /root/job.txt 2>&1 &
  - { expect: { application: Sleep job, is: RUNNING }, within: 30s }
  - { host: old, run: yarn --daemon stop resourcemanager }
  - as: symptom
    host: m3
    run: cat /root/job.txt
    expect: { output: { contains: "which no longer exists after restart." } }
    within: 2m
  - as: fix
    host: old
    run: scp /root/hadoop-3.3.6/etc/hadoop/capacity-scheduler.xml ${{ new.host }}:/root/hadoop-3.3.6/etc/hadoop; yarn rmadmin -refreshQueues
  - host: m3
    run: yarn jar /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar pi -D mapreduce.job.queuename=etl 1 10
eventually:
  - goal: "The queue etl is running"
    zh: "队列 etl 处于运行状态"
    holds:
      - host: m3
        run: "timeout 60 yarn queue -status etl"
        expect: { contains: "State : RUNNING" }
  - goal: "A `pi` job has succeeded in this queue"
    zh: "pi 作业已在这个队列中成功完成"
    holds:
      - { application: QuasiMonteCarlo, is: FINISHED }
      - host: m1
        run: "timeout 60 yarn application -list -appStates FINISHED | grep 'QuasiMonteCarlo.*etl.*SUCCEEDED'"
