# yaml-language-server: $schema=../../schemas/scenario.json
name: sshfence fails to authenticate although ssh works
exercise:
  message: "com.jcraft.jsch.JSchException: Auth fail"
  task: "The NameNode that is left becomes active."
  hints:
    - "Read the log of the failover controller beside the standby."
    - "`ssh` to the other host works. Compare /etc/ssh/sshd_config on both."
  reason: "JSch, the library of sshfence, signs with an RSA key by SHA-1, which sshd refuses since OpenSSH 8.8. If `ssh -i KEY` fails too, the key is not in authorized_keys of the user of sshfence, or dfs.ha.fencing.ssh.private-key-files is not set."
  fix: "Use a key of `ssh-keygen -m PEM -t ecdsa`. Or add `PubkeyAcceptedAlgorithms +ssh-rsa` to /etc/ssh/sshd_config on both NameNode hosts, and restart sshd."
  zh:
    task: "让剩下的 NameNode 成为 active。"
    hints:
      - "查看 standby 所在主机上故障转移控制器的日志。"
      - "用 ssh 可以登录另一台主机。比较两台主机的 /etc/ssh/sshd_config。"
    reason: "sshfence 使用的 JSch 库用 SHA-1 对 RSA 密钥签名，而 OpenSSH 8.8 起的 sshd 拒绝这种签名。如果 ssh -i KEY 也失败，说明该密钥不在 sshfence 用户的 authorized_keys 中，或者没有设置 dfs.ha.fencing.ssh.private-key-files。"
    fix: "改用 ssh-keygen -m PEM -t ecdsa 生成的密钥。或者在两台 NameNode 主机的 /etc/ssh/sshd_config 中加入 PubkeyAcceptedAlgorithms +ssh-rsa，并重启 sshd。"
cluster:
  extends: ../ha-hdfs/cluster.yaml
  without: { warning: hadoop-common/only-sshfence, because: that is what happens here }
  conf: { hdfs-site.xml: { dfs.ha.fencing.methods: sshfence } }
timeline:
  - { host: m1, run: echo order 4711 | hdfs dfs -put - /orders }
  - let: { old: active NameNode, new: standby NameNode }
  - host: old
    run: |
      sed -i /ssh-rsa/d /etc/ssh/sshd_config
      systemctl restart ssh
  - { fault: kill, process: NameNode, host: old }
  - expect:
      log: DFSZKFailoverController
      host: new
      contains: "com.jcraft.jsch.JSchException: Auth fail"
    within: 30s
  - { as: symptom, host: m3, run: hdfs haadmin -getAllServiceState, exit: any }
  - as: fix
    host: old
    run: |
      echo 'PubkeyAcceptedAlgorithms +ssh-rsa' >> /etc/ssh/sshd_config
      systemctl restart ssh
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
