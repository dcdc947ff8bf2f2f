# yaml-language-server: $schema=../../schemas/scenario.json
# Even in a cluster with Kerberos, WebHDFS accepts any user name without verifying it. With
# `hadoop.http.authentication.type: kerberos`, `curl` needs a ticket and the option `--negotiate`.
name: WebHDFS accepts any user until Kerberos is enabled for HTTP
cluster:
  extends: ./cluster.yaml
  conf:
    core-site.xml:
      hadoop.http.authentication.type: simple
      hadoop.http.authentication.kerberos.principal: HTTP/_HOST@LAB
      hadoop.http.authentication.kerberos.keytab: /etc/security/keytabs/spnego.service.keytab
    hdfs-site.xml:
      dfs.http.policy: HTTP_ONLY
      ignore.secure.ports.for.testing: true # a secure DataNode otherwise needs HTTPS or jsvc
timeline:
  - host: c1
    run: curl -s -X PUT 'http://m1:9870/webhdfs/v1/ann?op=MKDIRS&user.name=nn'
    expect: '{"boolean":true}'
    note: this user has no ticket, and is the superuser all the same
  - host: c1
    run: curl -s 'http://m1:9870/webhdfs/v1/?op=LISTSTATUS'
    expect: { stdout: { contains: Security enabled but user not authenticated by filter } }

  - host: m1
    run: |
      sed -i s/simple/kerberos/ hadoop-3.3.6/etc/hadoop/core-site.xml
      hdfs --daemon stop namenode
      hdfs --daemon start namenode
  - host: c1
    run: curl -s 'http://m1:9870/webhdfs/v1/?op=LISTSTATUS&user.name=nn'
    expect: { stdout: { contains: HTTP ERROR 401 Authentication required } }
    within: 10s
  - host: c1
    run: |
      kinit -kt /etc/security/keytabs/nn.service.keytab nn/c1
      echo hello > a.txt
      curl -s -L --negotiate -u : -T a.txt 'http://m1:9870/webhdfs/v1/ann/a.txt?op=CREATE'
      curl -s -L --negotiate -u : 'http://m1:9870/webhdfs/v1/ann/a.txt?op=OPEN'
    expect: hello
    within: 10s
  - host: c1
    run: klist
    expect: { stdout: { contains: HTTP/m1@LAB } }
  - host: c1
    run: |
      token=$(curl -s --negotiate -u : 'http://m1:9870/webhdfs/v1/?op=GETDELEGATIONTOKEN' | cut -d '"' -f 6)
      kdestroy
      curl -s "http://m1:9870/webhdfs/v1/?op=GETHOMEDIRECTORY&delegation=$token"
    expect: '{"Path":"/user/nn"}'
    note: a token takes the place of the ticket
