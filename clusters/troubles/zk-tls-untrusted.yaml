# yaml-language-server: $schema=../../schemas/scenario.json
name: a client does not trust the servers' certificate
exercise:
  message: "unable to find valid certification path to requested target"
  task: "On c1, `zkCli.sh -server m1:2281` creates the znode /app."
  hints:
    - "`keytool -list -v` shows whom a trust store trusts. Its password is in conf/java.env."
  reason: "The trust store of the client has another authority than the one that has signed the certificates of the servers."
  fix: "Add the right authority to the trust store with `keytool -importcert`, or copy the trust store of a server."
  zh:
    task: "在 c1 上用 `zkCli.sh -server m1:2281` 创建 znode /app。"
    hints:
      - "keytool -list -v 显示信任库信任谁。它的口令在 conf/java.env 中。"
    reason: "客户端信任库中的证书颁发机构，不是签发服务器证书的那一个。"
    fix: "用 `keytool -importcert` 把正确的证书颁发机构加入信任库，或者复制某台服务器的信任库。"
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
timeline:
  - host: c1
    run: |
      rm trust.jks
      keytool -genkeypair -alias ca -keyalg RSA -dname "CN=Old CA" -ext bc:c -keystore old.jks -storepass changeit
      keytool -exportcert -alias ca -file old.pem -rfc -keystore old.jks -storepass changeit
      keytool -importcert -noprompt -alias ca -file old.pem -keystore trust.jks -storepass changeit
      rm old.jks old.pem
  - as: symptom
    host: c1
    run: zkCli.sh -server m1:2281 create /app 1
    expect:
      exit: 1
      output: { contains: unable to find valid certification path to requested target }
  - as: fix
    host: c1
    run: |
      scp m1:/etc/zookeeper/trust.jks trust.jks
      zkCli.sh -server m1:2281 create /app 1
eventually:
  - goal: "/app exists"
    zh: "/app 存在"
    holds: { znode: /app, exists: true }
  - goal: "A client on c1 connects to m1:2281"
    zh: "c1 上的客户端可以连接 m1:2281"
    holds: { host: c1, run: "zkCli.sh -server m1:2281 ls /", expect: { contains: "zookeeper" } }
