# The NameNode syncs its edits, so the name survives in any case. The blocks need `synconclose`.
name: a closed HDFS file survives a power failure only with synconclose
matrix: { synconclose: [false, true] }
cluster:
  extends: ../../../clusters/explored/small-hdfs.yaml
  disk: { isolated: true }
  conf: { hdfs-site.xml: { dfs.datanode.synconclose: "${{ matrix.synconclose }}" } }
timeline:
  - { wait: 40s, note: the files of the start are written back }
  - { host: client, run: echo tea | hdfs dfs -put - /order }
  - { fault: power-off, host: [m1, m2, m3] }
  - { heal: everything }
  - { host: client, run: hdfs dfs -test -e /order, within: 1m, every: 5s }
  - {
      host: client,
      run: hdfs dfs -cat /order 2>/dev/null,
      expect: tea,
      within: 30s,
      every: 5s,
      as: read,
    }
fails: { by: read, when: { synconclose: false } }
