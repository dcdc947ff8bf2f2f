# yaml-language-server: $schema=../../schemas/scenario.json
# With automatic failover, haadmin rejects manual state transitions. With --forcemanual it warns,
# asks for confirmation and proceeds. The controller then finds its NameNode in an unexpected state.
# On the second health check it releases the lock and the other controller wins it, so the change
# does not last.
name: with automatic failover, a manual transition is rejected or reverted
cluster: ./cluster.yaml
let: { old: active NameNode, new: standby NameNode }
timeline:
  - host: m1
    run: hdfs haadmin -transitionToStandby ${{ old.id }}
    exit: 255
    expect:
      stderr: |
        Automatic failover is enabled for NameNode at ${{ old.host }}/<ip>:9000
        Refusing to manually manage HA state, since it may cause
        a split-brain scenario or other incorrect state.
        If you are very sure you know what you are doing, please
        specify the --forcemanual flag.
  - host: m1
    run: hdfs haadmin -transitionToActive ${{ new.id }}
    exit: 255
    expect:
      stderr:
        contains: "Automatic failover is enabled for NameNode at ${{ old.host }}/"
    note: the others are looked at first
  - host: m1
    run: hdfs haadmin -failover --forcefence ${{ old.id }} ${{ new.id }}
    exit: 255
    expect:
      stderr: |
        forcefence and forceactive flags not supported with auto-failover enabled.
  - { expect: { role: NameNode, host: old, is: active } }

  - name: no, thank you
    terminal: operator
    host: m1
    run: hdfs haadmin -transitionToStandby --forcemanual ${{ old.id }}
  - { terminal: operator, type: n }
  - name: yes
    terminal: operator
    run: hdfs haadmin -transitionToStandby --forcemanual ${{ old.id }}
  - { terminal: operator, type: y, as: forced }
  - { expect: { role: NameNode, host: old, is: standby } }
  - wait: { event: hadoop-common/lock-lost, host: old }
    within: 1s..4s
    since: forced
  - { expect: { role: NameNode, host: new, is: active }, within: 5s, since: forced }
