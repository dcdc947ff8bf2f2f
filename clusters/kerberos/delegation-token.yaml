# yaml-language-server: $schema=../../schemas/scenario.json
# A delegation token lets a program act for a user whose ticket has expired, as nightly jobs do. It expires after
# a day unless its renewer renews it, and after a week in any case. Here both times are shorter.
name: a delegation token keeps working after the user's ticket expires
cluster:
  extends: ./cluster.yaml
  conf:
    hdfs-site.xml:
      dfs.namenode.delegation.token.renew-interval: 600000
      dfs.namenode.delegation.token.max-lifetime: 900000
timeline:
  - { host: kdc, run: kadmin.local addprinc -pw secret ann }
  - { host: c1, run: kinit ann, stdin: secret }
  - host: c1
    run: |
      hdfs fetchdt --renewer nn my.token
      hdfs fetchdt --print my.token
      kdestroy
    expect:
      output:
        contains: Token (HDFS_DELEGATION_TOKEN token 1 for ann with renewer nn) for 192.168.0.3:9000
  - name: the token is in the image of the NameNode
    host: m1
    run: |
      kinit -kt /etc/security/keytabs/nn.service.keytab nn/m1
      hdfs dfsadmin -safemode enter
      hdfs dfsadmin -saveNamespace
      hdfs --daemon stop namenode
      hdfs --daemon start namenode
      until hdfs dfsadmin -safemode wait; do sleep 1; done
  - host: c1
    run: HADOOP_TOKEN_FILE_LOCATION=my.token hdfs dfs -ls /
  - name: a token gives no other token
    host: c1
    run: HADOOP_TOKEN_FILE_LOCATION=my.token hdfs fetchdt other.token
    exit: 1
    expect:
      stderr: { contains: Delegation Token can be issued only with kerberos or web authentication }

  - { wait: 8m }
  - name: only the renewer can renew it
    host: c1
    run: |
      kinit -kt /etc/security/keytabs/nn.service.keytab nn/c1
      hdfs fetchdt --renew my.token
      kdestroy
  - { wait: 5m }
  - { host: c1, run: HADOOP_TOKEN_FILE_LOCATION=my.token hdfs dfs -ls / }
  - { wait: 5m }
  - host: c1
    run: HADOOP_TOKEN_FILE_LOCATION=my.token hdfs dfs -ls /
    exit: 1
    expect: { stderr: { contains: has expired } }
