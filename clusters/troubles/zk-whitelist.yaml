# yaml-language-server: $schema=../../schemas/scenario.json
name: a four-letter command is not on the whitelist
exercise:
  message: "stat is not executed because it is not in the whitelist."
  task: "The server on m1 answers the four-letter word `stat`."
  hints:
    - "The list is a key in zoo.cfg: `4lw.commands.whitelist`."
  reason: "Since 3.5.3 a server answers only `srvr`, unless zoo.cfg allows more."
  fix: "Add `4lw.commands.whitelist=*` to zoo.cfg, and restart the server."
  zh:
    task: "让 m1 上的服务器应答四字命令 stat。"
    hints:
      - "这个列表是 zoo.cfg 中的配置项 4lw.commands.whitelist。"
    reason: "从 3.5.3 起，服务器默认只应答 srvr，其他命令要在 zoo.cfg 中允许。"
    fix: "在 zoo.cfg 中加入 4lw.commands.whitelist=*，然后重启服务器。"
cluster: ../zk-ensemble/cluster.yaml
timeline:
  - { host: m1, run: zkCli.sh create /orders 1 }
  - as: symptom
    host: m1
    run: echo stat | nc localhost 2181
    expect: stat is not executed because it is not in the whitelist.
  - as: fix
    host: m1
    run: |
      echo '4lw.commands.whitelist=*' >> /root/zookeeper-3.8.4/conf/zoo.cfg
      zkServer.sh restart
  - { wait: 2s }
eventually:
  - goal: "The server on m1 answers `stat`"
    zh: "m1 上的服务器能回答 stat"
    holds:
      - { event: process/started, program: QuorumPeerMain, host: m1, since: symptom }
      - { host: m1, run: echo stat | nc localhost 2181, expect: { contains: "Mode:" } }
  - keep: "The server on m1 is one of three members"
    zh: "m1 上的服务器是三个成员之一"
    holds:
      - { role: QuorumPeerMain, host: m1, is: <leader|follower> }
      - { count: follower QuorumPeerMain, is: 2 }
  - keep: "The ensemble still has /orders"
    zh: "集群中仍然有 /orders"
    holds: { znode: /orders, is: 1 }
