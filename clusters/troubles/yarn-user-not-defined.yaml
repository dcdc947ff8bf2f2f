# yaml-language-server: $schema=../../schemas/scenario.json
name: start-yarn.sh fails without YARN_RESOURCEMANAGER_USER
exercise:
  message: |-
    but there is no YARN_RESOURCEMANAGER_USER defined. Aborting operation.
    Attempting to operate on yarn resourcemanager as root
  task: "The ResourceManager runs. Use `start-yarn.sh`."
  hints:
    - "The NodeManager starts. Look for its variable in etc/hadoop/yarn-env.sh."
  reason: "As root, start-yarn.sh of Hadoop 3 starts a daemon only if yarn-env.sh or hadoop-env.sh names its user."
  fix: "Add `export YARN_RESOURCEMANAGER_USER=root` to etc/hadoop/yarn-env.sh, and run start-yarn.sh again. For NodeManagers the variable is YARN_NODEMANAGER_USER."
  zh:
    task: "用 start-yarn.sh 让 ResourceManager 运行起来。"
    hints:
      - "NodeManager 能启动。在 etc/hadoop/yarn-env.sh 中找它的变量。"
    reason: "以 root 身份执行时，Hadoop 3 的 start-yarn.sh 要求 yarn-env.sh 或 hadoop-env.sh 说明每个守护进程的用户。"
    fix: "在 etc/hadoop/yarn-env.sh 中加入 export YARN_RESOURCEMANAGER_USER=root，再执行 start-yarn.sh。NodeManager 对应的变量是 YARN_NODEMANAGER_USER。"
cluster:
  extends: ../yarn-ha/one-host.yaml
  without: { warning: hadoop-common/daemon-user, because: that is what happens here }
  conf:
    yarn-env.sh: |
      export YARN_NODEMANAGER_USER=root
start: formatted
timeline:
  - as: symptom
    host: m1
    run: start-yarn.sh
    exit: 1
    expect:
      output:
        contains: but there is no YARN_RESOURCEMANAGER_USER defined. Aborting operation.
  - as: fix
    host: m1
    run: |
      echo 'export YARN_RESOURCEMANAGER_USER=root' >> /root/hadoop-3.3.6/etc/hadoop/yarn-env.sh
      start-yarn.sh
  - { wait: 5s }
eventually:
  - goal: "The ResourceManager is active"
    zh: "ResourceManager 处于 active 状态"
    holds: { role: ResourceManager, host: m1, is: active }
  - goal: "`start-yarn.sh` also works in a new terminal"
    zh: "start-yarn.sh 在新的终端里也能正常运行"
    holds: { host: m1, run: "! start-yarn.sh 2>&1 | grep _USER.defined" }
