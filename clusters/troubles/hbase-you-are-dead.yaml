# yaml-language-server: $schema=../../schemas/scenario.json
name: a RegionServer aborts after a long pause
exercise:
  message: "org.apache.hadoop.hbase.YouAreDeadException: Server REPORT rejected; currently processing"
  task: "The RegionServer on m3 serves again."
  hints:
    - "Read the log of the RegionServer on m3."
  reason: "For longer than its session with ZooKeeper lasts, the RegionServer stood still or did not reach ZooKeeper. The master took it for dead, and gave its regions to others. It must not write any more, so it ends."
  fix: "Start it again. Then look for the pause: the log says `Detected pause in JVM or host machine`. Usual reasons are garbage collection, swapping and suspended virtual machines. zookeeper.session.timeout is how long a pause may be."
  zh:
    task: "让 m3 上的 RegionServer 重新提供服务。"
    hints:
      - "阅读 m3 上 RegionServer 的日志。"
    reason: "RegionServer 停顿或连不上 ZooKeeper 的时间超过了会话超时。HMaster 认为它已经死亡，并把它的 region 交给了别的服务器。它不能再写入，所以退出。"
    fix: "重新启动它，再查找停顿的原因：日志中有 Detected pause in JVM or host machine。常见原因是垃圾回收、内存交换和虚拟机被挂起。允许的停顿由 zookeeper.session.timeout 决定。"
cluster: ../hbase/cluster.yaml
timeline:
  # After 120 s, a real server had lost its connection to the master, and aborted for its expired session instead.
  - { fault: pause, process: HRegionServer, host: m3, for: 70s }
  - { wait: 75s }
  - expect:
      log: HRegionServer
      host: m3
      contains: "org.apache.hadoop.hbase.YouAreDeadException: Server REPORT rejected; currently processing"
  - { as: symptom, host: m3, run: jps }
  - { as: fix, host: m3, run: hbase-daemon.sh start regionserver }
  - { wait: 10s }
eventually:
  - goal: "The RegionServer on m3 serves"
    zh: "m3 上的 RegionServer 提供服务"
    holds: { role: HRegionServer, host: m3, is: online }
