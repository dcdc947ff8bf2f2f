# yaml-language-server: $schema=../../schemas/scenario.json
# A DataNode in maintenance can be down without its blocks being copied: the NameNode only keeps
# dfs.namenode.maintenance.replication.min replicas of each elsewhere. This state requires the JSON hosts file.
name: blocks are not fully re-replicated while a DataNode is in maintenance
cluster:
  plugins: [hadoop-common, hdfs-ha]
  hosts:
    m1: { roles: [NameNode] }
    "w[1:3]": { roles: [DataNode] }
  conf:
    core-site.xml: { fs.defaultFS: hdfs://m1:9000 }
    hdfs-site.xml:
      dfs.namenode.hosts.provider.classname: org.apache.hadoop.hdfs.server.blockmanagement.CombinedHostFileManager
      dfs.hosts: /root/hosts.json
      # Short times: a silent DataNode is dead after 20 s.
      dfs.heartbeat.interval: 1
      dfs.namenode.heartbeat.recheck-interval: 5000
      dfs.namenode.decommission.interval: 3
      dfs.namenode.safemode.extension: 0
    workers: "w1\nw2\nw3\n"
    /root/hosts.json: |
      [{ "hostName": "w1" }, { "hostName": "w2" }, { "hostName": "w3" }]
timeline:
  - host: w1
    run: hdfs dfs -put /etc/hostname /three && hdfs dfs -D dfs.replication=1 -put /etc/hostname /one
  - host: m1
    run: |
      sed -i 's/"w1"/"w1", "adminState": "IN_MAINTENANCE"/' /root/hosts.json
      hdfs dfsadmin -refreshNodes
  - { expect: { datanode: w1, is: in-maintenance }, within: 30s }
  - host: m1
    run: hdfs fsck / -maintenance | grep -E 'Status|[rR]eplica'
    expect: { contains: "InMaintenanceReplicas:\t2" }

  # The only replica of /one was copied first. Nothing counts as under-replicated while w1 is away.
  - { host: w1, run: hdfs --daemon stop datanode }
  - { expect: { datanode: w1, is: dead }, within: 30s }
  - { host: m1, run: hdfs dfs -cat /one, expect: w1 }
  - { wait: 6s }
  - host: m1
    run: hdfs dfsadmin -report | grep -E 'Under replicated|datanodes|Status'
    expect: { contains: "Under replicated blocks: 0" }

  # A NameNode keeps the state only in memory, and gives it only to a DataNode that has registered.
  - { host: m1, run: hdfs --daemon stop namenode; hdfs --daemon start namenode }
  - { expect: [{ datanode: w2, is: live }, { datanode: w3, is: live }], within: 30s }
  - { expect: { datanode: w1, is: in-service } }
  - host: m1
    run: hdfs dfsadmin -safemode wait > /dev/null; hdfs dfsadmin -report | grep -E 'Under replicated|datanodes'
    expect: { contains: "Under replicated blocks: 1" }
  - { host: w1, run: hdfs --daemon start datanode }
  - { expect: { datanode: w1, is: in-maintenance }, within: 30s }

  # With a time limit, the state ends by itself.
  - host: m1
    run: |
      sed -i "s/\"IN_MAINTENANCE\"/&, \"maintenanceExpireTimeInMS\": $(( $(date +%s) + 30 ))000/" /root/hosts.json
      hdfs dfsadmin -refreshNodes
  - { expect: { datanode: w1, is: in-service }, within: 40s }

  # A mistake in the list is only a warning in the log. The list then counts as empty, which ends every maintenance.
  - host: m1
    run: |
      sed -i 's/, "maintenanceExpireTimeInMS": [0-9]*//' /root/hosts.json
      hdfs dfsadmin -refreshNodes
  - { expect: { datanode: w1, is: in-maintenance }, within: 30s }
  - host: m1
    run: |
      sed -i 's/"w2"/"w2", "adminState": "MAINTENANCE"/' /root/hosts.json
      hdfs dfsadmin -refreshNodes
  - { expect: { datanode: w1, is: in-service } }
  - host: m1
    run: echo w1 > /root/hosts.json; hdfs dfsadmin -refreshNodes
    exit: 255
