# yaml-language-server: $schema=../../schemas/scenario.json
# The commands that an HDFS administrator uses. Namespace commands go to the active NameNode, and
# commands about a NameNode's state go to both. saveNamespace requires safe mode, so that nothing
# changes while it runs. A DataNode is decommissioned through the exclude file, and keeps serving
# until its replicas have been copied.
name: a tour of the HDFS administration commands
cluster:
  extends: ./cluster.yaml
  conf:
    hdfs-site.xml:
      dfs.replication: 2
      dfs.hosts.exclude: /root/excluded
timeline:
  - host: m3
    run: |
      echo hello > /tmp/a.txt
      hdfs dfs -put /tmp/a.txt /a.txt
    note: written on m3, so the first replica is there
  - name: questions
    transcript: |
      root@m1:~# hdfs getconf -namenodes
      m1 m2
      root@m1:~# hdfs getconf -journalNodes
      m1 m2 m3
      root@m1:~# hdfs getconf -nnRpcAddresses
      m1:9000
      m2:9000
      root@m1:~# hdfs getconf -confKey dfs.replication
      2
      root@m1:~# hdfs dfsadmin -safemode get
      Safe mode is OFF in m1/192.168.0.2:9000
      Safe mode is OFF in m2/192.168.0.3:9000
  - host: m1
    run: hdfs dfsadmin -report
    expect:
      stdout:
        contains:
          ["Live datanodes (3):", "Name: 192.168.0.4:9866 (m3)", "Decommission Status : Normal"]

  - name: a new segment, and a new image
    host: m1
    run: hdfs dfsadmin -rollEdits
    expect: |
      Successfully rolled edit logs.
      New segment starts at txid <int>
  - host: m1
    run: hdfs dfsadmin -saveNamespace
    exit: 255
    expect:
      { stderr: { contains: Safe mode should be turned ON in order to create namespace image. } }
  - host: m1
    run: |
      hdfs dfsadmin -safemode enter
      hdfs dfsadmin -saveNamespace
      hdfs dfsadmin -safemode leave
    expect: { stdout: { contains: Save namespace successful for m2/192.168.0.3:9000 } }

  - name: a DataNode retires
    host: [m1, m2]
    run: echo m3 > /root/excluded
  - host: m1
    run: hdfs dfsadmin -refreshNodes
    expect: |
      Refresh nodes successful for m1/192.168.0.2:9000
      Refresh nodes successful for m2/192.168.0.3:9000
    as: retire
  - host: m1
    run: hdfs dfsadmin -report -decommissioning
    expect: { stdout: { contains: "Decommission Status : Decommission in progress" } }
  - host: m1
    run: hdfs dfsadmin -report
    expect: { stdout: { contains: "Decommission Status : Decommissioned" } }
    within: 70s
    since: retire
  - host: m1
    run: hdfs fsck /a.txt -files -blocks -locations
    expect:
      {
        stdout:
          {
            contains:
              [
                "192.168.0.2:9866",
                "192.168.0.3:9866",
                "The filesystem under path '/a.txt' is HEALTHY",
              ],
          },
      }
  - {
      host: m1,
      run: hdfs dfsadmin -nonsense,
      exit: 255,
      expect: { stderr: { contains: "nonsense: Unknown command" } },
    }
