# yaml-language-server: $schema=../../schemas/scenario.json
name: a user has no Kerberos ticket
exercise:
  message: |-
    Client cannot authenticate via:[TOKEN, KERBEROS]
    No valid credentials provided (Mechanism level: Failed to find any Kerberos tgt)
  task: "The user ann has stored /etc/hosts in /tmp of HDFS, from the host c1."
  hints:
    - "`klist` shows the tickets."
    - "The password of ann is `secret`."
  reason: "The cluster uses Kerberos, and the user has no valid ticket: none was fetched, it has ended, or it is in the ticket cache of another user."
  fix: "Fetch a ticket with `kinit`, or with `kinit -kt FILE PRINCIPAL` for programs. In scripts, `klist -s` tells whether there is one."
  zh:
    task: "用户 ann 已从主机 c1 把 /etc/hosts 存入 HDFS 的 /tmp。"
    hints:
      - "用 klist 查看票据。"
      - "ann 的密码是 secret。"
    reason: "集群启用了 Kerberos，而用户没有有效的票据：没有获取过、已经过期，或者在另一个用户的票据缓存中。"
    fix: "用 kinit 获取票据；程序可以用 kinit -kt 文件 主体。脚本中用 klist -s 判断是否有票据。"
cluster: ../kerberos/cluster.yaml
timeline:
  - { host: kdc, run: kadmin.local addprinc -pw secret ann }
  - host: m1
    run: |
      kinit -kt /etc/security/keytabs/nn.service.keytab nn/m1
      hdfs dfs -mkdir /tmp
      hdfs dfs -chmod 1777 /tmp
      kdestroy
  - as: symptom
    host: c1
    run: hdfs dfs -put /etc/hosts /tmp
    exit: 1
    expect: { stderr: { contains: "Client cannot authenticate via:[TOKEN, KERBEROS]" } }
  - { as: fix, host: c1, run: "echo secret | kinit ann && hdfs dfs -put /etc/hosts /tmp" }
eventually:
  - goal: "/tmp/hosts is in HDFS, and belongs to ann"
    zh: "HDFS 中有 /tmp/hosts，属于 ann"
    holds:
      - { hdfs: /tmp/hosts, owner: ann, length: at least 1 }
      # She got a ticket. Another user could store the file, and then give it to her.
      - { file: /var/log/krb5kdc.log, host: kdc, contains: "}, ann@LAB for" }
