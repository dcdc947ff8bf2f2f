# yaml-language-server: $schema=../../schemas/scenario.json
name: a Kerberized DataNode fails to start without secure data transfer and web ports
exercise:
  message: "Cannot start secure DataNode due to incorrect config."
  task: "The DataNode on m1 serves."
  hints:
    - "Read the log of the DataNode on m1."
    - "hdfs-site.xml is in /root/hadoop-3.3.6/etc/hadoop."
    - "One of two properties is missing: `dfs.data.transfer.protection` and `dfs.http.policy`."
  reason: "With Kerberos, clients must be sure that they reach the real DataNode. Its ports are not below 1024, and the data transfer or the web pages are not protected."
  fix: "Set `dfs.data.transfer.protection: authentication` and `dfs.http.policy: HTTPS_ONLY` on all hosts, also for clients. The older way is ports below 1024, with `jsvc`."
  zh:
    task: "让 m1 上的 DataNode 提供服务。"
    hints:
      - "查看 m1 上 DataNode 的日志。"
      - "hdfs-site.xml 位于 /root/hadoop-3.3.6/etc/hadoop。"
      - "dfs.data.transfer.protection 和 dfs.http.policy 两个键中缺少一个。"
    reason: "启用 Kerberos 后，客户端必须能确认连接的是真正的 DataNode。它的端口不小于 1024，而数据传输或网页没有受到保护。"
    fix: "在所有主机（包括客户端）上设置 dfs.data.transfer.protection: authentication 和 dfs.http.policy: HTTPS_ONLY。旧的办法是使用 1024 以下的端口和 jsvc。"
cluster:
  extends: ../kerberos/cluster.yaml
  conf:
    hdfs-site.xml: { dfs.data.transfer.protection: "" }
start: formatted
timeline:
  - { host: m1, run: hdfs --daemon start namenode }
  - { host: m1, run: hdfs --daemon start datanode, exit: 1 }
  - expect:
      { log: DataNode, host: m1, contains: Cannot start secure DataNode due to incorrect config. }
    within: 15s
  - { expect: { process: DataNode, host: m1, is: gone }, within: 15s }
  - { as: symptom, host: m1, run: jps }
  - as: fix
    host: m1
    run: |
      cd /root/hadoop-3.3.6/etc/hadoop
      sed -i '/dfs.data.transfer.protection/,/value/s#<value>.*</value>#<value>authentication</value>#' hdfs-site.xml
      hdfs --daemon start datanode
  - { wait: 10s }
eventually:
  - goal: "The DataNode on m1 serves"
    zh: "m1 上的 DataNode 提供服务"
    holds: { role: DataNode, host: m1, is: serving }
  - keep: "Kerberos is still on"
    zh: "Kerberos 仍然开启"
    holds:
      - host: m1
        run: hdfs getconf -confKey hadoop.security.authentication
        expect: { contains: kerberos }
  - keep: "The DataNode still checks that it is protected"
    zh: "DataNode 仍然检查自己是否受保护"
    holds:
      - { host: m1, run: "! hdfs getconf -confKey ignore.secure.ports.for.testing | grep -i true" }
