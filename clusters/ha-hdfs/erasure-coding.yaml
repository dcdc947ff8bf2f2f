# yaml-language-server: $schema=../../schemas/scenario.json
# How many of five DataNodes can fail? RS-3-2 splits each file into three data units and computes two
# parity units. Any three restore the file, so two DataNodes can die at once, as with three replicas,
# but large files take 1.7 times their size instead of 3 times. Lost units are reconstructed only if
# some DataNode holds no unit of that file, which is why this cluster has a sixth.
name: an erasure-coded file survives the loss of two of five DataNodes
cluster:
  name: ec
  plugins: [hdfs-ha]
  hosts:
    m1: { roles: [NameNode] }
    d1: { roles: [DataNode] }
    d2: { roles: [DataNode] }
    d3: { roles: [DataNode] }
    d4: { roles: [DataNode] }
    d5: { roles: [DataNode] }
    d6: {}
  conf:
    core-site.xml: { fs.defaultFS: hdfs://m1:9000 }
    hdfs-site.xml:
      dfs.namenode.name.dir: /root/hdfs/namenode
      dfs.datanode.data.dir: /root/hdfs/datanode
      dfs.namenode.heartbeat.recheck-interval: 5000 # a DataNode is dead after 40 s
    workers: |
      d1
      d2
      d3
      d4
      d5
timeline:
  - host: m1
    run: |
      hdfs ec -enablePolicy -policy RS-3-2-1024k
      hdfs dfs -mkdir /archive
      hdfs ec -setPolicy -path /archive -policy RS-3-2-1024k
      hdfs ec -getPolicy -path /archive
    expect:
      stdout: { contains: RS-3-2-1024k }
      stderr: { contains: "3 racks are required" }
    note: a warning, because a rack that fails would take too many units with it
  - host: m1
    run: |
      seq 400000 | head -c 2400000 > numbers
      hdfs dfs -put numbers /archive/numbers
      hdfs dfs -du /archive
      hdfs debug verifyEC -file /archive/numbers
    expect:
      stdout: { contains: [4497152  /archive/numbers, "All EC block group status: OK"] }

  - { fault: kill, process: DataNode, host: d2 }
  - { fault: kill, process: DataNode, host: d4 }
  - name: the client computes the units that no DataNode sends
    host: m1
    run: |
      hdfs dfs -get /archive/numbers copy
      [ "$(sha1sum < numbers)" = "$(sha1sum < copy)" ]
  - wait: 60s
  - host: m1
    run: hdfs fsck /archive
    expect: { stdout: { contains: [found 3 live replica(s), is HEALTHY] } }

  - { host: d6, run: hdfs --daemon start datanode }
  - name: the new DataNode makes one of the lost units
    host: m1
    run: hdfs fsck /archive
    expect: { stdout: { contains: found 4 live replica(s) } }
    within: 30s
  - { fault: kill, process: DataNode, host: d1, note: a third one of the first five }
  - host: m1
    run: |
      hdfs dfs -get /archive/numbers again
      [ "$(sha1sum < numbers)" = "$(sha1sum < again)" ]
