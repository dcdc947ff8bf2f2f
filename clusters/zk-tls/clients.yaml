# yaml-language-server: $schema=../../schemas/scenario.json
# A client needs a certificate that the servers trust, and must trust theirs. The subject of its
# certificate is its identity in access control lists, with the scheme `x509`.
name: TLS clients connect only with trusted certificates
cluster:
  extends: ./cluster.yaml
  conf:
    java.env: |
      TLS="-Dzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty -Dzookeeper.client.secure=true"
      KEY="-Dzookeeper.ssl.keyStore.location=/root/client.jks -Dzookeeper.ssl.keyStore.password=changeit"
      TRUST="-Dzookeeper.ssl.trustStore.location=/root/trust.jks -Dzookeeper.ssl.trustStore.password=changeit"
      export CLIENT_JVMFLAGS="${FLAGS-$TLS $KEY $TRUST}"
timeline:
  - host: c1
    run: |
      zkCli.sh -server m1:2281 create /orders 100 x509:CN=c1:cdrwa
      zkCli.sh -server m2:2281 whoami
    expect: { output: { contains: ["Created /orders", "x509: CN=c1"] } }
  - name: somebody else
    host: m1
    run: zkCli.sh -server m1:2281 get /orders
    expect: { exit: 1, stderr: { contains: "Insufficient permission : /orders" } }
  - name: without TLS
    host: c1
    run: FLAGS= zkCli.sh -server m1:2281 ls /
    expect: { exit: 1, stderr: { contains: KeeperErrorCode = ConnectionLoss } }
  - { expect: { log: QuorumPeerMain, host: m1, contains: not an SSL/TLS record } }
  - name: a certificate that only its owner trusts
    host: c1
    run: |
      rm client.jks
      keytool -genkeypair -alias me -keyalg RSA -dname CN=me -keystore client.jks -storepass changeit
      zkCli.sh -server m1:2281 ls /
    expect: { exit: 1, output: { contains: "Received fatal alert: bad_certificate" } }
  - { expect: { log: QuorumPeerMain, host: m1, contains: Empty client certificate chain } }
