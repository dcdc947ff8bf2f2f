# yaml-language-server: $schema=../../schemas/scenario.json
name: the master rejects a RegionServer with a skewed clock
exercise:
  message: "Reported time is too far out of sync with master."
  task: "The RegionServer on m3 serves."
  hints:
    - "Read the log of the RegionServer on m3."
    - "Compare `date` on m1 and m3."
  reason: "HBase orders the versions of a cell by time. So the master refuses a RegionServer whose clock differs by more than 30 s."
  fix: 'Let chronyd or ntpd set the clocks of all hosts. In the exercise, `date -s "$(ssh m1 date)"` is enough. Then start the RegionServer.'
  zh:
    task: "让 m3 上的 RegionServer 提供服务。"
    hints:
      - "查看 m3 上 RegionServer 的日志。"
      - "比较 m1 和 m3 上 date 的输出。"
    reason: "HBase 按时间排列单元格的版本，所以 HMaster 拒绝时钟相差超过 30 秒的 RegionServer。"
    fix: '用 chronyd 或 ntpd 同步所有主机的时钟。练习中执行 date -s "$(ssh m1 date)" 就够了，然后启动 RegionServer。'
cluster: ../hbase/cluster.yaml
timeline:
  - { host: m3, run: hbase-daemon.sh stop regionserver }
  - { fault: clock, host: m3, offset: 5m }
  - { host: m3, run: hbase-daemon.sh start regionserver }
  - expect:
      log: HRegionServer
      host: m3
      contains: Reported time is too far out of sync with master.
    within: 10s
  - { as: symptom, host: m3, run: jps }
  - as: fix
    host: m3
    run: |
      date -s "$(ssh m1 date)"
      hbase-daemon.sh start regionserver
  - { wait: 10s }
eventually:
  - goal: "The RegionServer on m3 serves"
    zh: "m3 上的 RegionServer 提供服务"
    holds: { role: HRegionServer, host: m3, is: online }
  - goal: "The cause is gone, not only the message"
    zh: "消除的是原因，而不只是错误消息"
    holds: { host: m3, run: test $(( ($(date +%s) - $(ssh m1 date +%s)) / 30 )) = 0 }
