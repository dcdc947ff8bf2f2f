# yaml-language-server: $schema=../../schemas/scenario.json
# Each DataNode has a disk, and a slow volume for old files ([ARCHIVE]). Storage policies decide where files
# belong. A directory's policy applies to new files immediately, and to existing ones after `hdfs mover` has run.
name: hdfs mover migrates old files to archive storage
cluster:
  extends: ./cluster.yaml
  conf:
    hdfs-site.xml: { dfs.data.dir: "[DISK]/root/hdfs/datanode,[ARCHIVE]/archive" }
timeline:
  - host: m3
    run: |
      seq 9999 > log
      hdfs dfs -mkdir -p /logs/2023
      hdfs dfs -put log /logs/2023/december
      hdfs storagepolicies -setStoragePolicy -path /logs/2023 -policy COLD
      hdfs dfs -put log /logs/2023/late
      hdfs fsck /logs -files -blocks -locations | grep -o '[A-Z]*\]\]'
    expect: { stdout: { contains: ["DISK]]", "ARCHIVE]]"] } }
    note: only the new file is in the archive
  - host: m3
    run: hdfs fsck /logs -storagepolicies
    expect: { stdout: { contains: "Blocks NOT satisfying the specified storage policy:" } }
  - host: m3
    run: hdfs mover -p /logs
    expect: { stdout: { contains: all blocks satisfy the specified storage policy } }
  - host: m3
    run: hdfs fsck /logs -storagepolicies
    expect: { stdout: { contains: All blocks satisfy specified storage policy. } }
  - host: m1
    run: ls /archive/current/BP-*/current/finalized/subdir0/subdir0 | grep -vc meta
    expect: "2"
