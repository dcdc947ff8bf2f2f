# yaml-language-server: $schema=../../schemas/scenario.json
# A client writes to the active NameNode and reads from the observer. Each read carries the ID of the
# last transaction that the client has seen, and the observer responds only once it has caught up to it.
name: clients read their own writes from an observer, and fall back to the active NameNode
cluster: ./with-observer.yaml
workloads:
  app: { workload: hdfs-ha/append, host: c1, path: /orders.log, reads: true, every: 1s }
timeline:
  - { host: c1, run: hdfs dfs -mkdir /a /a/b && hdfs dfs -ls -C /a, expect: /a/b }
  - name: the observer has answered that listing
    host: c1
    run: curl -s m3:9870/jmx | grep '"GetListingOps"'
    expect: { contains: ": 1," }
    within: 15s
  - name: a client without state ids is refused
    host: c1
    run: hdfs dfs -ls hdfs://m3:8020/a
    exit: 1
    expect: { stderr: { contains: Observer Node received request without stateId } }
  - name: its controller has left the election
    expect: { log: DFSZKFailoverController, host: m3, contains: Yielding from election }

  - name: reads wait while the observer gets no edits
    fault: partition
    from: m3
    to: [m1, m2]
    ports: [8485]
    for: 10s
  - { wait: 18s }
  - name: without the observer, the active NameNode answers
    fault: kill
    process: NameNode
    host: m3
  - { wait: 3s }
  - { host: c1, run: hdfs dfs -ls -C /a, expect: /a/b }
eventually:
  - { measure: app.longest-outage, is: 7s..16s }
  - { measure: app.failed, is: 0 }
  - { measure: app.lost, is: 0 }
