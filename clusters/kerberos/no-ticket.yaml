# yaml-language-server: $schema=../../schemas/scenario.json
# HDFS rejects anyone without a ticket, even root. To act as the superuser, log in with the
# NameNode's keytab. Tickets expire after ten minutes here.
name: HDFS rejects users without a Kerberos ticket
cluster:
  extends: ./cluster.yaml
  without: { warning: check/result-changed, because: the renewed ticket expires too }
timeline:
  - host: c1
    run: hdfs dfs -ls /
    exit: 1
    expect: { stderr: { contains: "Client cannot authenticate via:[TOKEN, KERBEROS]" } }
  - host: kdc
    run: kadmin.local -q 'addprinc -pw secret -maxlife "10 minutes" ann'
    expect: { stdout: { contains: 'Principal "ann@LAB" created.' } }

  - name: the superuser makes a home for ann
    host: c1
    run: |
      kinit -kt /etc/security/keytabs/nn.service.keytab nn/c1
      hdfs dfs -mkdir -p /user/ann
      hdfs dfs -chown ann /user/ann
  - host: c1
    run: kinit ann
    stdin: wrong
    exit: 1
    expect: { stderr: "kinit: Password incorrect while getting initial credentials" }
  - host: c1
    run: kinit ann
    stdin: secret
  - host: c1
    run: |
      klist
      hdfs dfs -touchz a.txt
      hdfs dfs -ls
    expect: { stdout: { contains: ["Default principal: ann@LAB", "ann supergroup"] } }
  - host: c1
    run: hdfs dfs -touchz /not-hers
    exit: 1
    expect: { stderr: { contains: "Permission denied: user=ann" } }

  - { wait: 10m }
  - host: c1
    run: hdfs dfs -ls
    exit: 1
    expect: { stderr: { contains: "Client cannot authenticate via:[TOKEN, KERBEROS]" } }
  - { host: c1, run: kinit -R, note: a ticket can be renewed for five minutes after its end }
  - { host: c1, run: hdfs dfs -ls, expect: { stdout: { contains: a.txt } } }
