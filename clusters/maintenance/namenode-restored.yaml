# yaml-language-server: $schema=../../schemas/scenario.json
# The only NameNode loses its directory, and starts from an image that was fetched earlier. Files newer than the
# image are lost, which `accept-loss` declares as intended. Their blocks are still on the DataNodes, with generation
# stamps that the NameNode has not issued yet, so it stays in safe mode until the operator discards them.
name: a NameNode is restored from a backup
cluster:
  hosts:
    nn: { roles: [NameNode] }
    "w[1:3]": { roles: [DataNode] }
    c1: {}
  conf:
    hdfs-site.xml: { dfs.namenode.name.dir: /data/name }
timeline:
  - { host: c1, run: echo monday | hdfs dfs -put - /old; hdfs dfs -put /etc/hosts / }
  - name: the backup
    host: nn
    run: |
      hdfs dfsadmin -safemode enter
      hdfs dfsadmin -saveNamespace
      scp -r /data/name/current c1:/root/backup
      hdfs dfsadmin -safemode leave
  - { host: c1, run: echo tuesday | hdfs dfs -put - /new }
  - { fault: kill, process: NameNode }
  - { host: nn, run: rm -r /data/name/current }
  - { accept-loss: NameNode }
  - name: the restore
    host: nn
    run: |
      scp -r c1:/root/backup /data/name/current
      hdfs --daemon start namenode
  - { expect: { cluster: whole }, within: 2m }
  - { expect: { not: { cluster: serving } }, for: 1m }
  - { host: nn, run: hdfs dfsadmin -safemode forceExit }
  - { expect: { cluster: serving }, within: 1m }
  - { host: c1, run: echo wednesday | hdfs dfs -put - /newer }
eventually:
  - { hdfs: /old, is: monday }
  - { hdfs: /new, exists: false }
  - { hdfs: /newer, is: wednesday }
