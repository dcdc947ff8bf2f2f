# yaml-language-server: $schema=../../schemas/scenario.json
name: sshfence cannot read a private key that works with ssh
exercise:
  message: "com.jcraft.jsch.JSchException: invalid privatekey"
  task: "The NameNode that is left becomes active."
  hints:
    - "Read the log of the failover controller beside the standby."
    - "Look at the first line of ~/.ssh/id_rsa on its host."
  reason: "Since OpenSSH 7.8, ssh-keygen writes keys that begin with BEGIN OPENSSH PRIVATE KEY. ssh reads them, but JSch, the library of sshfence, does not. So everything works until the first failover."
  fix: "Convert the key on both NameNode hosts: `ssh-keygen -p -m PEM -N '' -f ~/.ssh/id_rsa`. The public key stays the same. An Ed25519 key cannot be converted: make another one with `ssh-keygen -m PEM -t ecdsa`."
  zh:
    task: "让剩下的 NameNode 成为 active。"
    hints:
      - "查看 standby 所在主机上故障转移控制器的日志。"
      - "查看它所在主机上 ~/.ssh/id_rsa 的第一行。"
    reason: "从 OpenSSH 7.8 起，ssh-keygen 生成以 BEGIN OPENSSH PRIVATE KEY 开头的密钥。ssh 能读取，但 sshfence 使用的 JSch 库不能。所以在第一次故障转移之前一切正常。"
    fix: "在两台 NameNode 主机上转换密钥：ssh-keygen -p -m PEM -N '' -f ~/.ssh/id_rsa。公钥不变。Ed25519 密钥无法转换，请用 ssh-keygen -m PEM -t ecdsa 另外生成。"
cluster:
  extends: ../ha-hdfs/cluster.yaml
  without: { warning: hadoop-common/only-sshfence, because: that is what happens here }
  conf: { hdfs-site.xml: { dfs.ha.fencing.methods: sshfence } }
timeline:
  - { host: m1, run: echo order 4711 | hdfs dfs -put - /orders }
  - let: { old: active NameNode, new: standby NameNode }
  - host: new
    run: |
      ssh-keygen -p -N '' -f ~/.ssh/id_rsa
      ssh ${{ old.host }} true
  - { fault: kill, process: NameNode, host: old }
  - expect:
      log: DFSZKFailoverController
      host: new
      contains: "com.jcraft.jsch.JSchException: invalid privatekey"
    within: 30s
  - { as: symptom, host: m3, run: hdfs haadmin -getAllServiceState, exit: any }
  - { as: fix, host: new, run: "ssh-keygen -p -m PEM -N '' -f ~/.ssh/id_rsa" }
  - { wait: 15s }
eventually:
  - goal: "The NameNode that is left is active, and has the file /orders"
    zh: "剩下的 NameNode 处于 active 状态，并且有文件 /orders"
    holds:
      - { role: NameNode, host: new, is: active }
      - { hdfs: /orders, length: 11 }
  - goal: "sshfence has done its work"
    zh: "sshfence 成功完成了隔离"
    holds: { event: hadoop-common/fencing, method: { contains: SshFence }, outcome: fenced }
