# yaml-language-server: $schema=../../schemas/scenario.json
# Six workers get a new kernel, two at a time. Each is down for longer than the NameNode waits for a
# heartbeat. In maintenance mode, this triggers no re-replication, and files stay readable and writable.
name: workers reboot in batches using maintenance mode
cluster:
  hosts:
    m1: { roles: [NameNode] }
    "w[1:6]": { roles: [DataNode] }
  conf:
    hdfs-site.xml:
      dfs.namenode.hosts.provider.classname: org.apache.hadoop.hdfs.server.blockmanagement.CombinedHostFileManager
      dfs.hosts: /root/hosts.json
      dfs.namenode.heartbeat.recheck-interval: 15000 # dead after a minute
    /root/hosts.json: |
      [
        { "hostName": "w1", "adminState": "NORMAL" },
        { "hostName": "w2", "adminState": "NORMAL" },
        { "hostName": "w3", "adminState": "NORMAL" },
        { "hostName": "w4", "adminState": "NORMAL" },
        { "hostName": "w5", "adminState": "NORMAL" },
        { "hostName": "w6", "adminState": "NORMAL" }
      ]
timeline:
  - { host: m1, run: hdfs dfs -put /etc/hostname /etc/hosts /etc/profile / }
  - each: { w: each DataNode }
    batch: 2
    steps:
      - host: m1
        run: sed -i '/"${{ w }}"/s/NORMAL/IN_MAINTENANCE/' /root/hosts.json && hdfs dfsadmin -refreshNodes
      - { expect: { datanode: w, is: in-maintenance }, within: 1m }
      - { fault: reboot, host: w, for: 2m }
      - { expect: { datanode: w, is: dead }, within: 90s }
      - { expect: [{ cluster: serving }, { hdfs: /hostname, readable: true }] }
      - { host: m1, run: "hdfs dfs -put /etc/hostname /without-${{ w }}" }
      - { host: w, run: hdfs --daemon start datanode, within: 2m, every: 10s }
      - { expect: { datanode: w, is: live }, within: 30s }
      - host: m1
        run: sed -i '/"${{ w }}"/s/IN_MAINTENANCE/NORMAL/' /root/hosts.json && hdfs dfsadmin -refreshNodes
      - { expect: { datanode: w, is: in-service } }
      - { expect: { cluster: redundant }, within: 1m }
  - { host: m1, run: "! grep 'to replicate blk_' $HADOOP_HOME/logs/*namenode*.log" }
