# yaml-language-server: $schema=../../schemas/scenario.json
# Each `ktadd` generates a new key for the principal. If you use it to create a second keytab, the
# first one stops working, and so does the daemon that uses it. `-norandkey` keeps the existing key.
name: exporting a second keytab invalidates the first
cluster: ./cluster.yaml
timeline:
  - { host: c1, run: kinit -kt /etc/security/keytabs/nn.service.keytab nn/c1 }
  - { host: c1, run: hdfs dfs -ls / }
  - { host: kdc, run: kadmin.local ktadd -k nn.keytab nn/m1 }
  - host: c1
    run: hdfs dfs -ls /
    exit: 1
    expect: { stderr: { contains: "ls: GSS initiate failed" } }
  - host: m1
    run: kinit -kt /etc/security/keytabs/nn.service.keytab nn/m1
    exit: 1
    expect: { stderr: "kinit: Password incorrect while getting initial credentials" }

  - name: the NameNode reads the new key table at once
    host: kdc
    run: scp nn.keytab m1:/etc/security/keytabs/nn.service.keytab
  - { host: c1, run: hdfs dfs -ls / }
