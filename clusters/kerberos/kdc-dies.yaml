# yaml-language-server: $schema=../../schemas/scenario.json
# HDFS keeps working without its KDC: connections stay open, and daemons keep their tickets. Only new users
# cannot log in. But once the tickets have expired, here after two minutes, a NameNode cannot open new connections
# to the JournalNodes. A failover then leaves HDFS without an active NameNode.
name: a failover fails once the KDC is down and tickets have expired
cluster:
  extends: ../ha-hdfs/cluster.yaml
  hosts: { kdc: { roles: [KDC] }, c1: {} }
  conf:
    kdc.conf: |
      [realms]
        LAB = {
          max_life = 2m
        }
    core-site.xml: { hadoop.security.authentication: kerberos }
    hdfs-site.xml:
      dfs.namenode.kerberos.principal: nn/_HOST@LAB
      dfs.namenode.keytab.file: /etc/security/keytabs/nn.service.keytab
      dfs.datanode.kerberos.principal: dn/_HOST@LAB
      dfs.datanode.keytab.file: /etc/security/keytabs/dn.service.keytab
      dfs.journalnode.kerberos.principal: jn/_HOST@LAB
      dfs.journalnode.keytab.file: /etc/security/keytabs/jn.service.keytab
      dfs.block.access.token.enable: true
      dfs.data.transfer.protection: authentication
      dfs.http.policy: HTTPS_ONLY
workloads:
  writer: { workload: hdfs-ha/append, host: c1, every: 1s }
let: { first: active NameNode, second: standby NameNode }
timeline:
  - { wait: 5s }
  - { fault: kill, process: KDC, host: kdc }
  - host: m3
    run: kinit -kt /etc/security/keytabs/nn.service.keytab nn/m3
    exit: 1
    expect: { stderr: { contains: "Cannot contact any KDC for realm 'LAB'" } }
  - { wait: 130s }
  - { expect: { measure: writer.longest-gap, is: at most 10s }, note: who is connected goes on }

  - { fault: kill, process: NameNode, host: first }
  - { expect: { count: active NameNode, is: 0 }, for: 30s }
  - host: second
    run: grep -c "Failed to find any Kerberos tgt" /root/hadoop-3.3.6/logs/hadoop-root-zkfc-*.log

  - { host: kdc, run: krb5kdc }
  - {
      host: [first, second],
      run: "hdfs --daemon start namenode || true",
      note: the second may have given up,
    }
  - { expect: { count: active NameNode, is: 1 }, within: 3m }
