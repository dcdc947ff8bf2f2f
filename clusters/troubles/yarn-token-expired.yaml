# yaml-language-server: $schema=../../schemas/scenario.json
name: a node cannot start containers because its clock is ahead
exercise:
  message: "Unauthorized request to start container."
  task: "A `pi` job has finished. Its program is in /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar."
  hints:
    - "Compare `date` on m1 and m3."
  reason: "The ResourceManager gives each container a token that is valid for ten minutes. A node whose clock is further ahead takes every token for expired."
  fix: 'Let chronyd or ntpd set the clocks of all hosts. In the exercise, `date -s "$(ssh m1 date)"` is enough.'
  zh:
    task: "让一个 pi 作业运行完成。程序在 /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar 中。"
    hints:
      - "比较 m1 和 m3 上 date 的输出。"
    reason: "ResourceManager 给每个容器发一个有效期十分钟的令牌。时钟快了十分钟以上的节点会认为所有令牌都已过期。"
    fix: '用 chronyd 或 ntpd 同步所有主机的时钟。练习中执行 date -s "$(ssh m1 date)" 就够了。'
cluster: ../yarn-ha/cluster.yaml
timeline:
  - { host: [m1, m2], run: yarn --daemon stop nodemanager }
  - { fault: clock, host: m3, offset: 8h }
  - as: symptom
    host: m1
    run: yarn jar /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar pi 1 10
    exit: nonzero
    expect: { output: { contains: "Unauthorized request to start container." } }
  - { as: fix, host: m3, run: 'date -s "$(ssh m1 date)"' }
  - host: m1
    run: yarn jar /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar pi 1 10
eventually:
  - goal: "A `pi` job has succeeded"
    zh: "pi 作业已成功完成"
    holds:
      - { application: QuasiMonteCarlo, is: FINISHED }
      - host: m1
        run: "timeout 60 yarn application -list -appStates FINISHED | grep 'QuasiMonteCarlo.*SUCCEEDED'"
  - goal: "The cause is gone, not only the message"
    zh: "消除的是原因，而不只是错误消息"
    holds: { host: m3, run: test $(( ($(date +%s) - $(ssh m1 date +%s)) / 30 )) = 0 }
