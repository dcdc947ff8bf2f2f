# yaml-language-server: $schema=../../schemas/scenario.json
# The lock and the breadcrumb decide which NameNode is active. Without authentication, anyone who
# can reach ZooKeeper can delete them. Here, as in clusters with Kerberos, the failover controllers
# log in as `nn`, and only `nn` may change their znodes.
name: only the failover controllers can change their znodes
cluster:
  extends: ./cluster.yaml
  conf:
    zoo.cfg:
      authProvider.1: org.apache.zookeeper.server.auth.SASLAuthenticationProvider
      kerberos.removeHostFromPrincipal: true
      kerberos.removeRealmFromPrincipal: true
    core-site.xml: { ha.zookeeper.acl: "sasl:nn:cdrwa,world:anyone:r" }
    hadoop-env.sh:
      - |
        export HDFS_NAMENODE_USER=root HDFS_DATANODE_USER=root HDFS_ZKFC_USER=root HDFS_JOURNALNODE_USER=root
        export HDFS_ZKFC_OPTS="-Djava.security.auth.login.config=/root/hadoop-3.3.6/etc/hadoop/hdfs_jaas.conf"
    hdfs_jaas.conf: |
      Client {
        com.sun.security.auth.module.Krb5LoginModule required
        useKeyTab=true keyTab="/etc/security/keytabs/nn.service.keytab" principal="nn/m1@LAB";
      };
    java.env: |
      export SERVER_JVMFLAGS="-Djava.security.auth.login.config=/root/zookeeper-3.8.4/conf/jaas.conf"
      export CLIENT_JVMFLAGS="$SERVER_JVMFLAGS"
    jaas.conf: |
      Server {
        com.sun.security.auth.module.Krb5LoginModule required
        useKeyTab=true keyTab="/etc/security/keytabs/zk.service.keytab" principal="zookeeper/m1@LAB";
      };
      Client {
        com.sun.security.auth.module.Krb5LoginModule required useTicketCache=true;
      };
let: { old: active NameNode, new: standby NameNode }
timeline:
  - name: a wrong command, as anybody
    host: m3
    run: zkCli.sh delete /hadoop-ha/hdfs-cluster/ActiveBreadCrumb
    expect: { exit: 1, stderr: { contains: Insufficient permission } }
  - name: and as a user who is logged in
    host: m3
    run: |
      kinit -kt /etc/security/keytabs/ann.keytab ann@LAB
      klist
      zkCli.sh deleteall /hadoop-ha
    expect:
      { output: { contains: ["Default principal: ann@LAB", "Failed to delete some node(s)"] } }

  - { fault: kill, process: NameNode, host: old }
  - { expect: { role: NameNode, host: new, is: active }, within: 10s }

  - name: who may
    host: m3
    run: |
      kinit -kt /etc/security/keytabs/nn.service.keytab nn/m3@LAB
      zkCli.sh getAcl /hadoop-ha/hdfs-cluster/ActiveBreadCrumb
    expect: { contains: ["'sasl,'nn", ": cdrwa"] }
