# yaml-language-server: $schema=../../schemas/scenario.json
name: a NameNode's keytab is out of date
exercise:
  message: "GSS initiate failed"
  task: "Clients on c1 reach HDFS again."
  hints:
    - "The log of the NameNode says `Auth failed`."
    - "On the KDC, `kadmin.local getprinc nn/m1` shows the version of the key. On m1, `klist -kt` shows that of the keytab."
  reason: "The NameNode cannot read the tickets of its clients: its keytab is older than the key in the KDC. `ktadd` gives a principal a new key each time, unless `-norandkey` is there. If the message goes on with `Failed to find any Kerberos tgt`, the client has no ticket: use `kinit`."
  fix: "Copy the newest keytab to the host. The NameNode reads it at once. Clients that have tickets for the old key log in again."
  zh:
    task: "让 c1 上的客户端重新访问 HDFS。"
    hints:
      - "NameNode 的日志中有 Auth failed。"
      - "在 KDC 上，kadmin.local getprinc nn/m1 显示密钥的版本；在 m1 上，klist -kt 显示密钥表中的版本。"
    reason: "NameNode 无法读取客户端的票据：它的密钥表比 KDC 中的密钥旧。除非使用 -norandkey，ktadd 每次都会生成新的密钥。如果消息后面还有 Failed to find any Kerberos tgt，则是客户端没有票据：请用 kinit 获取。"
    fix: "把最新的密钥表复制到该主机，NameNode 会立即读取。持有旧密钥票据的客户端需要重新登录。"
cluster: ../kerberos/cluster.yaml
timeline:
  - { host: c1, run: kinit -kt /etc/security/keytabs/nn.service.keytab nn/c1 }
  - { host: kdc, run: kadmin.local ktadd -k nn.keytab nn/m1 }
  - as: symptom
    host: c1
    run: hdfs dfs -mkdir /data
    exit: 1
    expect: { stderr: { contains: "GSS initiate failed" } }
  - { as: fix, host: kdc, run: "scp nn.keytab m1:/etc/security/keytabs/nn.service.keytab" }
eventually:
  - goal: "A client on c1 that logs in reaches HDFS"
    zh: "在 c1 上登录的客户端可以访问 HDFS"
    holds:
      - { host: c1, run: kinit -kt /etc/security/keytabs/nn.service.keytab nn/c1 }
      - { host: c1, run: timeout 30 hdfs dfs -mkdir -p /checked }
      - { hdfs: /checked }
  - keep: "Kerberos is still on"
    zh: "Kerberos 仍然开启"
    holds:
      - host: m1
        run: hdfs getconf -confKey hadoop.security.authentication
        expect: { contains: kerberos }
