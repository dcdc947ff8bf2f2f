# yaml-language-server: $schema=../../schemas/scenario.json
name: a running queue cannot be removed or renamed
exercise:
  message: "cannot be deleted from the capacity scheduler configuration, as the queue is not yet in stopped state"
  task: "A `pi` job has finished in the queue reports. Its program is in /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar."
  hints:
    - "`yarn queue -status etl` shows the state of the queue."
  reason: "A queue that vanished would leave its jobs without a place. A standby that was started with the queue refuses to take over for the same reason."
  fix: "Set yarn.scheduler.capacity.root.QUEUE.state to STOPPED, and refresh again. Keep that property until every standby has restarted."
  zh:
    task: "让一个 pi 作业在队列 reports 中运行完成。程序在 /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar 中。"
    hints:
      - "yarn queue -status etl 显示队列的状态。"
    reason: "队列直接消失会使其中的作业无处可去。启动时带有该队列的 standby 也会因此拒绝接管。"
    fix: "把 yarn.scheduler.capacity.root.QUEUE.state 设为 STOPPED，再刷新一次。在所有 standby 重启之前保留这个配置项。"
cluster:
  extends: ../yarn-ha/one-host.yaml
  conf:
    capacity-scheduler.xml:
      yarn.scheduler.capacity.root.queues: default,etl
      yarn.scheduler.capacity.root.default.capacity: 70
      yarn.scheduler.capacity.root.etl.capacity: 30
timeline:
  - host: m1
    run: "sed -i 's/etl/reports/' /root/hadoop-3.3.6/etc/hadoop/capacity-scheduler.xml"
  - as: symptom
    host: m1
    run: yarn rmadmin -refreshQueues
    exit: 255
    expect:
      {
        output:
          {
            contains: "cannot be deleted from the capacity scheduler configuration, as the queue is not yet in stopped state",
          },
      }
  - as: fix
    host: m1
    run: |
      sed -i 's#</configuration>#<property><name>yarn.scheduler.capacity.root.etl.state</name><value>STOPPED</value></property>&#' /root/hadoop-3.3.6/etc/hadoop/capacity-scheduler.xml
      yarn rmadmin -refreshQueues
  - host: m1
    run: yarn jar /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar pi -D mapreduce.job.queuename=reports 1 10
eventually:
  - goal: "The queue reports is running"
    zh: "队列 reports 处于运行状态"
    holds:
      - host: m1
        run: "timeout 60 yarn queue -status reports"
        expect: { contains: "State : RUNNING" }
  - goal: "A `pi` job has succeeded in this queue"
    zh: "pi 作业已在这个队列中成功完成"
    holds:
      - { application: QuasiMonteCarlo, is: FINISHED }
      - host: m1
        run: "timeout 60 yarn application -list -appStates FINISHED | grep 'QuasiMonteCarlo.*reports.*SUCCEEDED'"
