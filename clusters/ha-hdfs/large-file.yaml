# yaml-language-server: $schema=../../schemas/scenario.json
# A file is split into blocks of 128 MiB (dfs.blocksize). The last block is only as long as its
# data. Each block has its own three replicas.
name: a large file is split into several blocks
cluster: ./cluster.yaml
timeline:
  - { host: m1, run: dd if=/dev/zero of=/tmp/large bs=1M count=130 }
  - { host: m1, run: hdfs dfs -put /tmp/large /large }
  - host: m1
    run: hdfs fsck /large -files -blocks
    expect:
      stdout:
        contains:
          - "/large 136314880 bytes, replicated: replication=3, 2 block(s):  OK"
          - len=134217728 Live_repl=3
          - len=2097152 Live_repl=3
  - host: m2
    run: find /root/hdfs/datanode -name 'blk_*' | sort | xargs stat -c %s
    expect: "134217728\n1048583\n2097152\n16391"
    within: 5s
    note: each replica is a file, and a .meta file with four bytes of checksum for each 512 bytes
  - { host: m2, run: hdfs dfs -du -h /, expect: "130 M  390 M  /large" }
