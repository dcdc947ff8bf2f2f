# yaml-language-server: $schema=../../schemas/scenario.json
name: a NameNode cannot find its exclude file
exercise:
  message: "error reading hosts files"
  task: "The NameNode on m2 has its list of excluded hosts."
  hints:
    - "`hdfs getconf -excludeFile` names the list."
  reason: "The file of dfs.hosts or dfs.hosts.exclude is missing on this NameNode. It starts anyway and ignores both lists, so after a failover it uses DataNodes that were excluded."
  fix: "Create the file on every NameNode, with the same content, and run `hdfs dfsadmin -refreshNodes`."
  zh:
    task: "让 m2 上的 NameNode 拥有排除主机的列表文件。"
    hints:
      - "hdfs getconf -excludeFile 给出这个列表的位置。"
    reason: "这个 NameNode 上缺少 dfs.hosts 或 dfs.hosts.exclude 指定的文件。它仍然会启动，但会忽略这两个列表，因此切换之后它会使用已被排除的 DataNode。"
    fix: "在每个 NameNode 上创建内容相同的文件，再执行 hdfs dfsadmin -refreshNodes。"
cluster:
  extends: ../ha-hdfs/cluster.yaml
  conf:
    hdfs-site.xml: { dfs.hosts.exclude: /root/excluded }
timeline:
  - { host: m1, run: echo order 4711 | hdfs dfs -put - /orders }
  - expect: { log: NameNode, host: m2, contains: error reading hosts files }
  - { as: symptom, host: m1, run: hdfs dfsadmin -refreshNodes, exit: any }
  - as: fix
    host: m1
    run: |
      touch /root/excluded
      scp /root/excluded m2:/root/excluded
  - { host: m1, run: hdfs dfsadmin -refreshNodes }
eventually:
  - goal: "Both NameNodes can read the list"
    zh: "两个 NameNode 都能读取这个列表"
    holds:
      - { file: /root/excluded, host: [m1, m2], exists: true }
      - { host: m1, run: "timeout 30 hdfs dfsadmin -refreshNodes" }
  - keep: "The file /orders can still be read"
    zh: "文件 /orders 仍然可以读取"
    holds:
      - { hdfs: /orders, length: 11 }
      - { host: m1, run: timeout 30 hdfs dfs -cat /orders, expect: { contains: order 4711 } }
