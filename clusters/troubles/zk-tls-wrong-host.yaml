# yaml-language-server: $schema=../../schemas/scenario.json
name: a server's certificate was issued for a different host
exercise:
  message: "Failed to verify both host address and host name"
  task: "`zkCli.sh -server m1:2281 create /app 1` works."
  hints:
    - "`keytool -list -v -keystore /etc/zookeeper/server.jks` shows the name in the certificate. The password is `changeit`."
  reason: "A client compares the names in a certificate with the host that it connects to. In the exercise, m1 has the key store of m2."
  fix: "Give the server a certificate with its own name. In the exercise, the right key store is still there as server.jks.old. Restart the server."
  zh:
    task: "让 `zkCli.sh -server m1:2281 create /app 1` 正常工作。"
    hints:
      - "keytool -list -v -keystore /etc/zookeeper/server.jks 显示证书中的名字。口令是 changeit。"
    reason: "客户端会把证书中的名称与它所连接的主机进行比较。练习中 m1 使用的是 m2 的密钥库。"
    fix: "让服务器使用写有自己名称的证书。练习中正确的密钥库还在，文件名是 server.jks.old。然后重启服务器。"
cluster:
  extends: ../zk-tls/cluster.yaml
  conf:
    java.env: |
      export CLIENT_JVMFLAGS="
        -Dzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty
        -Dzookeeper.client.secure=true
        -Dzookeeper.ssl.keyStore.location=/root/client.jks
        -Dzookeeper.ssl.keyStore.password=changeit
        -Dzookeeper.ssl.trustStore.location=/root/trust.jks
        -Dzookeeper.ssl.trustStore.password=changeit"
start: configured
timeline:
  - host: m1
    run: |
      cd /etc/zookeeper
      mv server.jks server.jks.old
      scp m2:/etc/zookeeper/server.jks .
      cd
  - { host: [m1, m2, m3], run: zkServer.sh start }
  - { expect: { count: follower QuorumPeerMain, is: 2 }, within: 5s }
  - as: symptom
    host: m1
    run: zkCli.sh -server m1:2281 create /app 1
    expect: { exit: 1, output: { contains: Failed to verify both host address and host name } }
  - as: fix
    host: m1
    run: |
      mv /etc/zookeeper/server.jks.old /etc/zookeeper/server.jks
      zkServer.sh restart
      sleep 2
      zkCli.sh -server m1:2281 create /app 1
eventually:
  - goal: "/app exists"
    zh: "/app 存在"
    holds: { znode: /app, exists: true }
  - goal: "A client on m1 connects to m1:2281"
    zh: "m1 上的客户端可以连接 m1:2281"
    holds: { host: m1, run: "zkCli.sh -server m1:2281 ls /", expect: { contains: "zookeeper" } }
  - keep: "Clients still check host names"
    zh: "客户端仍然校验主机名"
    holds: { host: m1, run: "! grep -ri hostnameVerification /root/zookeeper-3.8.4/conf/java.env" }
