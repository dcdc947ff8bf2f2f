# yaml-language-server: $schema=../../schemas/scenario.json
# A starting NameNode does not know where its blocks are. It stays in safe mode until DataNodes have
# reported 99.9 % of them, and for 30 s more. It serves reads, but rejects writes. A NameNode in
# safe mode is healthy and can become active. With high availability, clients retry writes during
# this startup safe mode. If an administrator turns safe mode on, writes fail immediately until it
# is turned off.
name: a restarted NameNode stays in safe mode until its blocks are reported
cluster: ./cluster.yaml
timeline:
  - host: m3
    run: |
      echo hello > /tmp/a.txt
      hdfs dfs -put /tmp/a.txt /a.txt
      hdfs dfs -put /tmp/a.txt /b.txt
      hdfs dfsadmin -rollEdits
    note: a NameNode that starts reads finished segments only
  - { host: m1, run: stop-dfs.sh }
  - { host: all, run: hdfs --daemon start journalnode }
  - { host: [m1, m2], run: hdfs --daemon start namenode }
  - { host: [m1, m2], run: hdfs --daemon start zkfc }
  - { expect: { count: active NameNode, is: 1 }, within: 15s }
  - host: m3
    run: hdfs dfsadmin -safemode get
    expect: |
      Safe mode is ON in m1/192.168.0.2:9000
      Safe mode is ON in m2/192.168.0.3:9000
  - { host: m3, run: hdfs dfs -ls -C /, expect: "/a.txt\n/b.txt" }
  - { terminal: patient, host: m3, run: hdfs dfs -mkdir /patience > /tmp/said 2>&1 & }
  - { wait: 5s }

  - name: the DataNodes
    host: all
    run: hdfs --daemon start datanode
    at once: true
    as: start
  - {
      expect:
        {
          file: /tmp/said,
          host: m3,
          contains: "The reported blocks 0 needs additional 1 blocks to reach the threshold 0.9990 of total blocks 2.",
        },
    }
  - host: m3
    run: hdfs dfsadmin -safemode wait
    expect:
      stdout: |
        Safe mode is OFF in m1/192.168.0.2:9000
        Safe mode is OFF in m2/192.168.0.3:9000
    within: 29s..45s
    since: start
  - { host: m3, run: hdfs dfs -ls -C /, expect: { lines: { some: /patience } }, within: 25s }

  - name: an administrator's own
    transcript: |
      root@m3:~# hdfs dfsadmin -safemode enter
      Safe mode is ON in m1/192.168.0.2:9000
      Safe mode is ON in m2/192.168.0.3:9000
      root@m3:~# hdfs dfs -mkdir /refused
      mkdir: Cannot create directory /refused. Name node is in safe mode.
      root@m3:~# hdfs dfsadmin -saveNamespace
      Save namespace successful for m1/192.168.0.2:9000
      Save namespace successful for m2/192.168.0.3:9000
      root@m3:~# hdfs dfsadmin -safemode leave
      Safe mode is OFF in m1/192.168.0.2:9000
      Safe mode is OFF in m2/192.168.0.3:9000
      root@m3:~# hdfs dfs -mkdir /taken
