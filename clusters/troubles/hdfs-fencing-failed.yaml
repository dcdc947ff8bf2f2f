# yaml-language-server: $schema=../../schemas/scenario.json
name: failover stalls because the dead host cannot be fenced
exercise:
  message: |-
    Unable to fence service by any configured method.
    Unable to fence NameNode at m1/192.168.0.2:9000
  mode: hdfs-ha/fencing-needs-the-host
  task: "The NameNode that is left becomes active. The other host has lost its power for good."
  hints:
    - "The log of the failover controller says what it tries again and again."
  reason: "Before a NameNode takes over, the old one must be stopped. `sshfence` does it over ssh. A host without power does not answer, so the failover controller tries for ever. If the host runs, it usually refuses the key of dfs.ha.fencing.ssh.private-key-files, or it has no `fuser`."
  fix: "Add a method after sshfence that succeeds when the host is gone: `shell(/bin/true)`, or better one that switches off its power. Restart the failover controller. For a host that runs, repair the login with ssh, and install psmisc, which has `fuser`."
  zh:
    task: "让剩下的 NameNode 成为 active。另一台主机永久断电了。"
    hints:
      - "故障转移控制器的日志显示它在反复尝试什么。"
    reason: "一个 NameNode 接替之前，必须先停止旧的 NameNode。sshfence 通过 ssh 来做。断电的主机没有回答，所以控制器一直重试。如果主机在运行，通常是它拒绝了 dfs.ha.fencing.ssh.private-key-files 中的密钥，或者没有 fuser 命令。"
    fix: "在 sshfence 之后加入一种主机断电时也能成功的方法：shell(/bin/true)，最好是真正切断电源的脚本。然后重启故障转移控制器。如果主机在运行，就修复 ssh 登录，并安装提供 fuser 的 psmisc。"
cluster:
  extends: ../ha-hdfs/cluster.yaml
  without: { warning: hadoop-common/only-sshfence, because: that is what happens here }
  conf: { hdfs-site.xml: { dfs.ha.fencing.methods: sshfence } }
timeline:
  - { host: m1, run: echo order 4711 | hdfs dfs -put - /orders }
  - let: { old: active NameNode, new: standby NameNode }
  - { fault: power-off, host: old }
  - expect:
      log: DFSZKFailoverController
      host: new
      contains: Unable to fence service by any configured method.
    within: 90s
  - as: symptom
    host: new
    run: "grep -h ERROR /root/hadoop-3.3.6/logs/*-zkfc-*.log | tail -n 2"
  - as: fix
    host: new
    run: |
      sed -i 's|<value>sshfence</value>|<value>sshfence\nshell(/bin/true)</value>|' /root/hadoop-3.3.6/etc/hadoop/hdfs-site.xml
      hdfs --daemon stop zkfc
      hdfs --daemon start zkfc
  - { wait: 100s }
eventually:
  - goal: "The NameNode that is left is active, and has the file /orders"
    zh: "剩下的 NameNode 处于 active 状态，并且有文件 /orders"
    holds:
      - { role: NameNode, host: new, is: active }
      - { hdfs: /orders, length: 11 }
  - keep: "Its failover controller runs"
    zh: "它的故障转移控制器在运行"
    holds: { process: DFSZKFailoverController, host: new, is: running }
