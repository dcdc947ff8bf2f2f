# yaml-language-server: $schema=../../schemas/scenario.json
# Without automatic failover, an administrator decides which NameNode is active. haadmin asks
# the old active NameNode to step down, fences it if that fails, and never makes two
# NameNodes active. Here the fencing method succeeds only if the operator has turned off the
# machine and left a note. Clients try both NameNodes in turn, fifteen times, with increasing
# backoff.
name: an administrator fails over manually with haadmin
cluster:
  extends: ./cluster.yaml
  conf:
    hdfs-site.xml:
      dfs.ha.automatic-failover.enabled: false
      dfs.ha.fencing.methods: shell(test -e /tmp/plug-is-pulled)
timeline:
  - name: what haadmin says, and refuses
    transcript: |
      root@m1:~# hdfs haadmin -getServiceState nn1
      active
      root@m1:~# hdfs haadmin -getAllServiceState
      m1:9000                                            active
      m2:9000                                            standby
      root@m1:~# hdfs haadmin -checkHealth nn2
      root@m1:~# hdfs haadmin -transitionToActive nn2
      transitionToActive: Node nn1 is already active
      Usage: haadmin [-ns <nameserviceId>] [-transitionToActive [--forceactive] <serviceId>]
      root@m1:~# hdfs haadmin -failover nn1 nn1
      Failover failed: Can't failover a service to itself
      root@m1:~# hdfs haadmin -failover nn2 nn1
      Failover failed: Can't failover to an active service
      root@m1:~# hdfs haadmin -getServiceState nn3
      Illegal argument: Unable to determine service address for namenode 'nn3'
      root@m1:~# hdfs haadmin -getServiceState
      getServiceState: incorrect number of arguments
      Usage: haadmin [-ns <nameserviceId>] [-getServiceState <serviceId>]
      root@m1:~# hdfs haadmin -nonsense
      nonsense: Unknown command
      Usage: haadmin [-ns <nameserviceId>]
      ...
  - name: there and back
    transcript: |
      root@m1:~# hdfs haadmin -failover nn1 nn2
      Failover from nn1 to nn2 successful
      root@m1:~# hdfs haadmin -transitionToStandby nn2
      root@m1:~# hdfs haadmin -getAllServiceState
      m1:9000                                            standby
      m2:9000                                            standby
  - host: m3
    run: hdfs dfs -ls /
    exit: 1
    expect:
      stderr:
        contains: Operation category READ is not supported in state standby. Visit https://s.apache.org/sbnn-error
      took: 60s..240s
  - { host: m1, run: hdfs haadmin -transitionToActive nn1 }
  - { host: m3, run: hdfs dfs -mkdir /before }

  - name: a dead one has to be fenced
    fault: kill
    process: NameNode
    host: m1
  - { expect: { role: NameNode, host: m2, is: standby }, for: 60s, note: nobody takes over }
  - host: m1
    run: hdfs haadmin -failover nn1 nn2
    exit: 255
    expect:
      stderr:
        contains:
          - Unable to gracefully make NameNode at m1/192.168.0.2:9000 standby (unable to connect)
          - Fencing method org.apache.hadoop.ha.ShellCommandFencer(test -e /tmp/plug-is-pulled) was unsuccessful.
          - "Failover failed: Unable to fence NameNode at m1/192.168.0.2:9000. Fencing failed."
  - { expect: { role: NameNode, host: m2, is: standby } }
  - { host: m1, run: touch /tmp/plug-is-pulled }
  - host: m1
    run: hdfs haadmin -failover nn1 nn2
    expect: Failover from nn1 to nn2 successful
  - host: m1
    run: hdfs haadmin -getAllServiceState
    expect:
      stdout: |
        m1:9000                                            Failed to connect: Call From m1/192.168.0.2 to m1:9000 failed on connection exception: java.net.ConnectException: Connection refused; For more details see:  http://wiki.apache.org/hadoop/ConnectionRefused
        m2:9000                                            active
  - { host: m3, run: hdfs dfs -ls -C /, expect: /before, shows: B35 }
