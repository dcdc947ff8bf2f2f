# yaml-language-server: $schema=../../schemas/scenario.json
name: Kerberos rejects a client with a skewed clock
exercise:
  message: "Clock skew too great (37) - PROCESS_TGS"
  task: "The host c1 has created the directory /data in HDFS."
  hints:
    - "`date` shows the time of a host, and `date -s` sets it."
  reason: "The clocks of the client and of the KDC differ by more than five minutes. Kerberos refuses such requests, because somebody could have recorded them and sent them again."
  fix: "Set the clock, and keep it right with `chronyd` or `ntpd` on all hosts. Then fetch a new ticket."
  zh:
    task: "主机 c1 已在 HDFS 中创建目录 /data。"
    hints:
      - "date 显示主机的时间，date -s 设置时间。"
    reason: "客户端与 KDC 的时钟相差超过五分钟。Kerberos 会拒绝这样的请求，因为它们可能是被人录下后重放的。"
    fix: "校正时钟，并在所有主机上用 chronyd 或 ntpd 保持同步，然后重新获取票据。"
cluster: ../kerberos/cluster.yaml
timeline:
  - { host: c1, run: "date -s 00:20:00" }
  - as: symptom
    host: c1
    run: |
      kinit -kt /etc/security/keytabs/nn.service.keytab nn/c1
      hdfs dfs -mkdir /data
    exit: 1
    expect: { stderr: { contains: "Clock skew too great (37) - PROCESS_TGS" } }
  - as: fix
    host: c1
    run: |
      date -s "$(ssh kdc date)"
      kinit -kt /etc/security/keytabs/nn.service.keytab nn/c1
  - { host: c1, run: hdfs dfs -mkdir /data }
eventually:
  - goal: "The directory /data exists in HDFS"
    zh: "HDFS 中存在目录 /data"
    holds: { hdfs: /data, directory: true }
  - goal: "A client on c1 that logs in reaches HDFS"
    zh: "在 c1 上登录的客户端可以访问 HDFS"
    holds:
      - { host: c1, run: kinit -kt /etc/security/keytabs/nn.service.keytab nn/c1 }
      - { host: c1, run: timeout 30 hdfs dfs -ls / }
  - keep: "Kerberos is still on"
    zh: "Kerberos 仍然开启"
    holds:
      - host: m1
        run: hdfs getconf -confKey hadoop.security.authentication
        expect: { contains: kerberos }
