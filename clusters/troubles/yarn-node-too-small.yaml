# yaml-language-server: $schema=../../schemas/scenario.json
name: the ResourceManager rejects a NodeManager with too few resources
exercise:
  message: "doesn't satisfy minimum allocations"
  task: "The NodeManager on m1 is registered."
  hints:
    - "Read the log of the NodeManager on m1."
    - "The message has the size of the node and that of the smallest container."
  reason: "A node must have room for one container of yarn.scheduler.minimum-allocation-mb, which is 1024 by default."
  fix: "Raise yarn.nodemanager.resource.memory-mb, or lower the minimum and restart the ResourceManager."
  zh:
    task: "让 m1 上的 NodeManager 注册成功。"
    hints:
      - "查看 m1 上 NodeManager 的日志。"
      - "这条消息给出了节点的大小和最小容器的大小。"
    reason: "节点必须能容纳一个 yarn.scheduler.minimum-allocation-mb 大小的容器，默认是 1024。"
    fix: "调高 yarn.nodemanager.resource.memory-mb，或者调低最小值并重启 ResourceManager。"
cluster:
  extends: ../yarn-ha/one-host.yaml
  conf:
    yarn-site.xml: { yarn.nodemanager.resource.memory-mb: 4096 }
timeline:
  - host: m1
    run: "yarn --daemon stop nodemanager; sed -i 's/>4096</>512</' /root/hadoop-3.3.6/etc/hadoop/yarn-site.xml"
  - { host: m1, run: yarn --daemon start nodemanager, exit: any }
  - expect: { log: NodeManager, host: m1, contains: "doesn't satisfy minimum allocations" }
    within: 10s
  - { as: symptom, host: m1, run: jps }
  - as: fix
    host: m1
    run: sed -i 's/>512</>2048</' /root/hadoop-3.3.6/etc/hadoop/yarn-site.xml; yarn --daemon start nodemanager
  - { wait: 5s }
eventually:
  - goal: "The NodeManager on m1 is registered"
    zh: "m1 上的 NodeManager 已注册"
    holds: { role: NodeManager, host: m1, is: registered }
