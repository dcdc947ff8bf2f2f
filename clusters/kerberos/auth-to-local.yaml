# yaml-language-server: $schema=../../schemas/scenario.json
# The rules in hadoop.security.auth_to_local map principals to users. This NameNode has a single
# rule, for daemons. It closes every other connection, and the reason appears only in its log.
name: the NameNode rejects principals that match no auth_to_local rule
cluster:
  extends: ./cluster.yaml
  hosts:
    m1:
      conf:
        core-site.xml: { hadoop.security.auth_to_local: "RULE:[2:$1@$0](.*@LAB)s/@.*//" }
timeline:
  - { host: kdc, run: kadmin.local addprinc -pw secret ann }
  - { host: c1, run: kinit ann, stdin: secret }
  - host: c1
    run: hdfs dfs -ls /
    exit: 1
    expect: { stderr: { contains: "End of File Exception between local host is" } }
  - host: m1
    run: |
      hadoop kerbname nn/m1@LAB
      hadoop kerbname ann@LAB
    exit: 1
    expect:
      output: { contains: ["Name: nn/m1@LAB to nn", "No rules applied to ann@LAB"] }

  - name: DEFAULT takes the first part of each name of the own realm
    host: m1
    run: |
      sed -i 's#s/@.*//<#s/@.*// DEFAULT<#' /root/hadoop-3.3.6/etc/hadoop/core-site.xml
      hadoop kerbname ann@LAB
      hdfs --daemon stop namenode
      hdfs --daemon start namenode
  - { host: c1, run: hdfs dfs -ls /, within: 60s }
