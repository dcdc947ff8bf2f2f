# yaml-language-server: $schema=../../schemas/scenario.json
name: WebHDFS rejects a client without a Kerberos ticket
exercise:
  message: "HTTP ERROR 401 Authentication required"
  task: "The host c1 has created the directory /data in HDFS."
  hints:
    - "`curl` sends a ticket only with `--negotiate -u :`."
  reason: "`hadoop.http.authentication.type` is `kerberos`, so WebHDFS wants to see a ticket. `user.name` in the address is not enough."
  fix: "Get a ticket with `kinit`, and use `curl --negotiate -u :`. A program can fetch a delegation token once, and add it to its addresses."
  zh:
    task: "主机 c1 已在 HDFS 中创建目录 /data。"
    hints:
      - "curl 只有加上 --negotiate -u : 才会发送票据。"
    reason: "hadoop.http.authentication.type 为 kerberos，因此 WebHDFS 要求出示票据，仅在地址中写 user.name 是不够的。"
    fix: "用 kinit 获取票据，并使用 curl --negotiate -u :。程序也可以先获取一次委托令牌，再把它加到请求地址中。"
cluster:
  extends: ../kerberos/cluster.yaml
  conf:
    core-site.xml:
      hadoop.http.authentication.type: kerberos
      hadoop.http.authentication.kerberos.principal: HTTP/_HOST@LAB
      hadoop.http.authentication.kerberos.keytab: /etc/security/keytabs/spnego.service.keytab
    hdfs-site.xml:
      dfs.http.policy: HTTP_ONLY
      ignore.secure.ports.for.testing: true # a secure DataNode otherwise needs HTTPS or jsvc
timeline:
  - as: symptom
    host: c1
    run: curl -s -X PUT 'http://m1:9870/webhdfs/v1/data?op=MKDIRS&user.name=nn'
    expect: { stdout: { contains: "HTTP ERROR 401 Authentication required" } }
  - as: fix
    host: c1
    run: |
      kinit -kt /etc/security/keytabs/nn.service.keytab nn/c1
      curl -s --negotiate -u : -X PUT 'http://m1:9870/webhdfs/v1/data?op=MKDIRS'
eventually:
  - goal: "The directory /data exists in HDFS"
    zh: "HDFS 中存在目录 /data"
    holds: { hdfs: /data, directory: true }
  - keep: "WebHDFS still refuses requests without a ticket"
    zh: "WebHDFS 仍然拒绝没有票据的请求"
    holds:
      - host: c1
        run: "curl -s 'http://m1:9870/webhdfs/v1/?op=LISTSTATUS&user.name=nn'"
        expect: { contains: HTTP ERROR 401 }
