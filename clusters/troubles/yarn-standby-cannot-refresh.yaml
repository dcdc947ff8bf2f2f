# yaml-language-server: $schema=../../schemas/scenario.json
name: the standby ResourceManager cannot take over because its refresh fails
exercise:
  message: "Error on refreshAll during transition to Active"
  task: "A ResourceManager is active."
  hints:
    - "The log of the standby names the cause after `Caused by`."
  reason: "Before it becomes active, a ResourceManager reads its queues and its lists of hosts again. In the exercise, the file of yarn.resourcemanager.nodes.exclude-path is only on the other host. Nothing shows that before a failover."
  fix: "Give all ResourceManagers the same files. An empty list of excluded hosts is enough. The standby tries again by itself."
  zh:
    task: "让一台 ResourceManager 成为 active。"
    hints:
      - "standby 的日志在 Caused by 之后给出了原因。"
    reason: "ResourceManager 在成为 active 之前会重新读取队列和主机列表。练习中 yarn.resourcemanager.nodes.exclude-path 指定的文件只在另一台主机上，故障转移之前看不出这个问题。"
    fix: "让所有 ResourceManager 拥有相同的文件，排除列表可以是空文件。standby 会自行重试。"
cluster:
  extends: ../yarn-ha/yarn-only.yaml
  conf:
    yarn-site.xml: { yarn.resourcemanager.nodes.exclude-path: /root/excluded }
    /root/excluded: "# none\n"
let: { old: active ResourceManager, new: standby ResourceManager }
timeline:
  - { host: new, run: rm /root/excluded }
  - { host: old, run: yarn --daemon stop resourcemanager }
  - expect:
      {
        log: ResourceManager,
        host: new,
        contains: "Error on refreshAll during transition to Active",
      }
    within: 10s
  - { as: symptom, host: new, run: yarn rmadmin -getAllServiceState, exit: any }
  - { as: fix, host: new, run: touch /root/excluded }
  - { wait: 5s }
eventually:
  - goal: "A ResourceManager is active"
    zh: "有一个 ResourceManager 处于 active 状态"
    holds: { count: active ResourceManager, is: 1 }
  - goal: "The cause is gone, not only the message"
    zh: "消除的是原因，而不只是错误消息"
    holds: { file: /root/excluded, host: new, exists: true }
