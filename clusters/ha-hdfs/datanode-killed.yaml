# yaml-language-server: $schema=../../schemas/scenario.json
# One of three DataNodes is killed. After 30 s without a heartbeat it is stale, and readers try it
# last. It counts as dead 630 s after its last heartbeat (2 × 300 s + 10 × 3 s); the NameNode checks
# this every 300 s. With three DataNodes and three replicas, there is nowhere to re-replicate to.
# Reads and writes continue. When the DataNode returns, its replicas count again, and newer blocks
# are copied to it.
name: a killed DataNode is declared dead after ten and a half minutes
cluster: ./cluster.yaml
timeline:
  - { host: m1, run: "echo hello > /tmp/a.txt && hdfs dfs -put /tmp/a.txt /a.txt" }
  - { fault: kill, process: DataNode, host: m3, as: loss }
  - { host: m1, run: hdfs dfs -cat /a.txt, expect: hello, shows: B43 }
  - { host: m1, run: hdfs dfs -put /tmp/a.txt /b.txt, note: "a pipeline of two is enough" }
  - { wait: 600s }
  - host: m1
    run: hdfs dfsadmin -report
    expect: { stdout: { contains: "Live datanodes (3):" } }
    note: after ten minutes it still counts as alive
  - host: m1
    run: hdfs dfsadmin -report -dead
    expect: { stdout: { contains: "Dead datanodes (1):" } }
    every: 10s
    within: 627s..932s
    since: loss
  - host: m1
    run: hdfs fsck /
    expect:
      stdout:
        contains:
          - "Target Replicas is 3 but found 2 live replica(s)"
          - The filesystem under path '/' is HEALTHY
        matches: 'Number of data-nodes:\s+2\b'
  - { host: m1, run: hdfs dfs -cat /a.txt /b.txt, expect: "hello\nhello" }

  - name: it comes back
    host: m3
    run: hdfs --daemon start datanode
    as: back
  - host: m1
    run: hdfs fsck /a.txt
    expect: { stdout: { matches: 'Under-replicated blocks:\s+0 ' } }
    within: 10s
    since: back
  - host: m1
    run: hdfs fsck /
    expect: { stdout: { matches: 'Under-replicated blocks:\s+0 ' } }
    every: 20s
    within: 620s
    since: back
    note: copies of b.txt were ordered while m3 counted as alive, and are tried again after 5 to 10 min
