# yaml-language-server: $schema=../../schemas/scenario.json
# With Red Hat's krb5.conf, tickets are stored in the kernel keyring, which Java does not read. `klist`
# shows a ticket, but Hadoop finds none. Set KRB5CCNAME, or default_ccache_name in krb5.conf, to a file.
name: klist shows a ticket that Hadoop cannot find
cluster:
  extends: ./cluster.yaml
  conf:
    krb5.conf: |
      includedir /etc/krb5.conf.d/
      [libdefaults]
        default_realm = LAB
        default_ccache_name = KEYRING:persistent:%{uid}
timeline:
  - host: c1
    run: |
      kinit -kt /etc/security/keytabs/nn.service.keytab nn/c1
      klist
    expect: { stdout: { contains: "Ticket cache: KEYRING:persistent:0:0" } }
  - host: c1
    run: hdfs dfs -ls /
    exit: 1
    expect: { stderr: { contains: "Client cannot authenticate via:[TOKEN, KERBEROS]" } }
  - host: c1
    run: |
      export KRB5CCNAME=FILE:/tmp/krb5cc_0
      kinit -kt /etc/security/keytabs/nn.service.keytab nn/c1
      hdfs dfs -ls /
