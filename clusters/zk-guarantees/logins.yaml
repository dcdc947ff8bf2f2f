# yaml-language-server: $schema=../../schemas/scenario.json
# Clients log in with a name and a password (SASL). The server's JAAS file lists the users, and each
# client has its own file. `auth` in an access control list stands for the user who creates the znode.
name: only authenticated clients can read and write
cluster:
  extends: ../zk-ensemble/cluster.yaml
  conf:
    zoo.cfg:
      authProvider.1: org.apache.zookeeper.server.auth.SASLAuthenticationProvider
    java.env: |
      export SERVER_JVMFLAGS="-Djava.security.auth.login.config=/root/zookeeper-3.8.4/conf/jaas.conf"
    jaas.conf: |
      Server {
        org.apache.zookeeper.server.auth.DigestLoginModule required
        user_ann="lemon"
        user_bob="melon"
        user_super="secret";
      };
    /root/ann.conf: |
      Client {
        org.apache.zookeeper.server.auth.DigestLoginModule required
        username="ann"
        password="lemon";
      };
let: { old: leader QuorumPeerMain }
timeline:
  - name: ann writes down who she is
    host: m1
    run: |
      export CLIENT_JVMFLAGS="-Djava.security.auth.login.config=/root/ann.conf"
      zkCli.sh create /orders 100 auth::cdrwa
      zkCli.sh getAcl /orders
    expect: { contains: ["state:SaslAuthenticated", "'sasl,'ann", ": cdrwa"] }

  - name: anybody else
    host: m2
    run: zkCli.sh get /orders
    expect: { exit: 1, stderr: { contains: "Insufficient permission : /orders" } }
  - name: bob is a user too, but not ann
    host: m2
    run: |
      sed 's/ann/bob/; s/lemon/melon/' /root/ann.conf > bob.conf
      CLIENT_JVMFLAGS="-Djava.security.auth.login.config=/root/bob.conf" zkCli.sh get /orders
    expect: { exit: 1, stderr: { contains: "Insufficient permission : /orders" } }
  - name: the right name and a wrong password
    host: m3
    run: |
      sed 's/lemon/melon/' /root/ann.conf > guess.conf
      CLIENT_JVMFLAGS="-Djava.security.auth.login.config=/root/guess.conf" zkCli.sh get /orders
    expect: { exit: 1, output: { contains: ["state:AuthFailed", "KeeperErrorCode = AuthFailed"] } }

  - name: the login holds on every server
    fault: kill
    process: leader QuorumPeerMain
  - { expect: { count: leader QuorumPeerMain, except: old, is: 1 }, within: 10s }
  - host: m3
    note: Without the wait, the read fails if the client tries the dead server first.
    run: |
      sed 's/ann/super/; s/lemon/secret/' /root/ann.conf > super.conf
      export CLIENT_JVMFLAGS="-Djava.security.auth.login.config=/root/super.conf"
      zkCli.sh -waitforconnection -server m1:2181,m2:2181,m3:2181 get /orders
    expect: { contains: "100" }
