# yaml-language-server: $schema=../../schemas/scenario.json
name: a four-letter word is not executed
exercise:
  message: "stat is not executed because it is not in the whitelist."
  pattern: "is not executed because it is not in the whitelist"
  task: "The server on m1 answers the four-letter word `stat`."
  reason: "Since 3.5.3 a server answers only `srvr`, unless zoo.cfg allows more."
  cure: "Add `4lw.commands.whitelist=*` to zoo.cfg, and restart the server."
  zh:
    task: "让 m1 上的服务器应答四字命令 stat。"
    reason: "从 3.5.3 起，服务器默认只应答 srvr，其他命令要在 zoo.cfg 中允许。"
    cure: "在 zoo.cfg 中加入 4lw.commands.whitelist=*，然后重启服务器。"
cluster: ../zk-ensemble/cluster.yaml
timeline:
  - {
      host: m1,
      run: echo stat | nc localhost 2181,
      expect: stat is not executed because it is not in the whitelist.,
    }
  - as: cure
    host: m1
    run: |
      echo '4lw.commands.whitelist=*' >> /root/zookeeper-3.8.4/conf/zoo.cfg
      zkServer.sh restart
  - { wait: 2s }
  - { host: m1, run: echo stat | nc localhost 2181, expect: { contains: "Mode:" } }
eventually:
  - { file: /root/zookeeper-3.8.4/conf/zoo.cfg, host: m1, contains: 4lw.commands.whitelist }
  - { event: process/exited, host: m1, program: QuorumPeerMain, times: at least 1 }
  - { role: QuorumPeerMain, host: m1, is: <leader|follower> }
