# yaml-language-server: $schema=../../schemas/scenario.json
# A standby can become an observer, which serves reads. Its controller leaves the election. An
# observer lags like a standby, so it is useful only if it tails in-progress segments. A client must
# use its address, or the proxy provider of observer-reads.yaml. An observer must become standby
# before it can become active.
name: an observer NameNode serves reads and stays out of the election
cluster:
  extends: ./three-namenodes.yaml
  conf:
    hdfs-site.xml:
      dfs.ha.tail-edits.in-progress: true
      dfs.ha.tail-edits.period: 100ms
let: { lead: active NameNode, watcher: any standby NameNode }
timeline:
  - terminal: operator
    host: m1
    run: hdfs haadmin -transitionToObserver --forcemanual ${{ watcher.id }}
  - { terminal: operator, type: y }
  - host: m1
    run: hdfs haadmin -getServiceState ${{ watcher.id }}
    expect: observer
  - { expect: { role: DFSZKFailoverController, host: watcher, is: withdrawn }, within: 3s }
  - { host: m1, run: hdfs dfs -mkdir /seen }
  - { wait: 1s }
  - host: m1
    run: hdfs dfs -ls -C hdfs://${{ watcher.host }}:9000/
    expect: hdfs://${{ watcher.host }}:9000/seen
  - host: m1
    run: hdfs dfs -mkdir hdfs://${{ watcher.host }}:9000/refused
    exit: 1
    expect: { stderr: { contains: Operation category WRITE is not supported in state observer } }
  - { expect: { event: hdfs-ha/read-served, host: watcher, state: observer } }

  - name: the active one dies
    fault: kill
    process: NameNode
    host: lead
    as: death
  - { expect: { count: active NameNode, is: 1 }, within: 1s..6s, since: death }
  - { expect: { role: NameNode, host: watcher, is: observer } }
