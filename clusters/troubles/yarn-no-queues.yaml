# yaml-language-server: $schema=../../schemas/scenario.json
name: a ResourceManager fails to start without a queue configuration
exercise:
  message: "Queue configuration missing child queue names for root"
  task: "The ResourceManager on m1 is active."
  hints:
    - "Read the log of the ResourceManager on m1."
    - "Look for capacity-scheduler.xml in the configuration directory, and in /root."
  reason: "The scheduler has no queues of its own. It reads them from capacity-scheduler.xml, which a new configuration directory often lacks."
  fix: "Copy capacity-scheduler.xml of the distribution beside yarn-site.xml on every ResourceManager, also on a standby."
  zh:
    task: "让 m1 上的 ResourceManager 成为 active。"
    hints:
      - "查看 m1 上 ResourceManager 的日志。"
      - "在配置目录和 /root 中查找 capacity-scheduler.xml。"
    reason: "调度器没有内置的队列，它从 capacity-scheduler.xml 读取队列，而新建的配置目录常常缺少这个文件。"
    fix: "把发行版中的 capacity-scheduler.xml 复制到每台 ResourceManager（包括 standby）的 yarn-site.xml 旁边。"
cluster: ../yarn-ha/one-host.yaml
timeline:
  - host: m1
    run: "yarn --daemon stop resourcemanager; mv /root/hadoop-3.3.6/etc/hadoop/capacity-scheduler.xml /root"
  - { host: m1, run: yarn --daemon start resourcemanager, exit: any }
  - expect:
      {
        log: ResourceManager,
        host: m1,
        contains: "Queue configuration missing child queue names for root",
      }
    within: 10s
  - { as: symptom, host: m1, run: jps }
  - as: fix
    host: m1
    run: cp /root/capacity-scheduler.xml /root/hadoop-3.3.6/etc/hadoop; yarn --daemon start resourcemanager
  - { wait: 5s }
eventually:
  - goal: "The ResourceManager on m1 is active"
    zh: "m1 上的 ResourceManager 处于 active 状态"
    holds: { role: ResourceManager, host: m1, is: active }
