# yaml-language-server: $schema=../../schemas/scenario.json
name: a DataNode cannot find a key for its principal
exercise:
  message: "Unable to obtain password from user"
  task: "The DataNode on m1 serves again."
  hints:
    - "The log of the DataNode names the principal and the keytab."
    - "`klist -kt FILE` shows the entries of a keytab."
  reason: "The keytab is missing, the daemon may not read it, or it has no entry for exactly this principal. Often the name of the host differs, as `dn/HOST` and `dn/HOST.example.com`."
  fix: "Compare the principal in the log with `klist -kt FILE`. Make a keytab with `kadmin.local ktadd -k FILE PRINCIPAL` on the KDC and copy it, or correct the path in hdfs-site.xml."
  zh:
    task: "让 m1 上的 DataNode 重新提供服务。"
    hints:
      - "DataNode 的日志写有主体和密钥表文件。"
      - "klist -kt 文件 显示密钥表的内容。"
    reason: "密钥表文件不存在、守护进程无权读取，或者其中没有完全相同的主体。常见的是主机名不同，例如 dn/HOST 与 dn/HOST.example.com。"
    fix: "把日志中的主体与 klist -kt 文件 的输出对比。在 KDC 上用 kadmin.local ktadd -k 文件 主体 生成密钥表并复制过来，或者改正 hdfs-site.xml 中的路径。"
cluster: ../kerberos/cluster.yaml
timeline:
  - { host: m1, run: hdfs --daemon stop datanode }
  - { host: m1, run: rm /etc/security/keytabs/dn.service.keytab }
  - { host: m1, run: hdfs --daemon start datanode, exit: 1 }
  - expect: { log: DataNode, host: m1, contains: Unable to obtain password from user }
    within: 15s
  - { expect: { process: DataNode, host: m1, is: gone }, within: 15s }
  - { as: symptom, host: m1, run: jps }
  - as: fix
    host: kdc
    run: |
      kadmin.local ktadd -k dn.keytab dn/m1
      scp dn.keytab m1:/etc/security/keytabs/dn.service.keytab
      ssh m1 bash -lc "'hdfs --daemon start datanode'"
  - { wait: 10s }
eventually:
  - goal: "The DataNode on m1 serves"
    zh: "m1 上的 DataNode 提供服务"
    holds: { role: DataNode, host: m1, is: serving }
  - keep: "Kerberos is still on"
    zh: "Kerberos 仍然开启"
    holds:
      - host: m1
        run: hdfs getconf -confKey hadoop.security.authentication
        expect: { contains: kerberos }
