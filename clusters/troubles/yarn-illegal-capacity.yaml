# yaml-language-server: $schema=../../schemas/scenario.json
name: a new queue is rejected because the capacities do not add up
exercise:
  message: "Illegal capacity of 1.3 for children of queue root"
  task: "A `pi` job has finished in the queue etl. Its program is in /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar."
  hints:
    - "Add up the capacities in capacity-scheduler.xml."
  reason: "The capacities of the queues below one parent must add up to 100. A ResourceManager that runs keeps its old queues; one that starts or takes over fails."
  fix: "Take the share of the new queue from the others, and run `yarn rmadmin -refreshQueues`. Change the file on all ResourceManagers."
  zh:
    task: "让一个 pi 作业在队列 etl 中运行完成。程序在 /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar 中。"
    hints:
      - "把 capacity-scheduler.xml 中的容量加起来。"
    reason: "同一父队列下各队列的容量之和必须是 100。运行中的 ResourceManager 会保留旧队列，而正在启动或接管的 ResourceManager 会失败。"
    fix: "从其他队列中减去新队列的份额，再执行 yarn rmadmin -refreshQueues。所有 ResourceManager 上的文件都要修改。"
cluster: ../yarn-ha/one-host.yaml
timeline:
  - write: /root/hadoop-3.3.6/etc/hadoop/capacity-scheduler.xml
    host: m1
    content: |
      <configuration>
      <property><name>yarn.scheduler.capacity.root.queues</name><value>default,etl</value></property>
      <property><name>yarn.scheduler.capacity.root.default.capacity</name><value>100</value></property>
      <property><name>yarn.scheduler.capacity.root.etl.capacity</name><value>30</value></property>
      </configuration>
  - as: symptom
    host: m1
    run: yarn rmadmin -refreshQueues
    exit: 255
    expect: { output: { contains: "Illegal capacity of 1.3 for children of queue root" } }
  - as: fix
    host: m1
    run: sed -i 's/>100</>70</' /root/hadoop-3.3.6/etc/hadoop/capacity-scheduler.xml; yarn rmadmin -refreshQueues
  - host: m1
    run: yarn jar /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar pi -D mapreduce.job.queuename=etl 1 10
eventually:
  - goal: "The queue etl is running"
    zh: "队列 etl 处于运行状态"
    holds:
      - host: m1
        run: "timeout 60 yarn queue -status etl"
        expect: { contains: "State : RUNNING" }
  - goal: "A `pi` job has succeeded in this queue"
    zh: "pi 作业已在这个队列中成功完成"
    holds:
      - { application: QuasiMonteCarlo, is: FINISHED }
      - host: m1
        run: "timeout 60 yarn application -list -appStates FINISHED | grep 'QuasiMonteCarlo.*etl.*SUCCEEDED'"
