# yaml-language-server: $schema=../../schemas/scenario.json
# A RegionServer dies during a snapshot. The others have written their parts, but the master does
# not notice that one is missing. It waits for the dead server until its five-minute timeout, long
# after the regions have moved. Then the whole snapshot fails. A second attempt succeeds.
name: a snapshot fails when a RegionServer dies while it is being taken
cluster: ./cluster.yaml
timeline:
  - host: m1
    run: |
      hbase shell -n <<'END'
      create 't', 'f', SPLITS => ['h', 'p']
      %w[a h p].each { |row| put 't', row, 'f:q', '1' }
      END
  - { host: m3, run: rm /tmp/hbase-root-regionserver.znode } # else the start script deletes the znode of the server at once
  - host: m1
    run: |
      (sleep 1; echo "snapshot 't', 'first'" | hbase shell) > first.txt 2>&1 &
  - { wait: { event: hbase/snapshot-joined, host: m3 }, within: 5s }
  - { fault: kill, process: HRegionServer, host: m3, as: death }
  - { wait: { event: hbase/server-recovered }, within: 26s..60s, since: death }
  - host: m1
    note: All rows can be read again, but the master still waits for the dead server.
    run: |
      echo "count 't'" | hbase shell -n
      hbase zkcli ls /hbase/online-snapshot/acquired/first 2>&1 | tail -n 1
    expect:
      stdout: { contains: [=> 3, "m1,16020", "m3,16020"] }
  - { wait: { event: hbase/snapshot-failed }, within: 6m, since: death }
  - { wait: 10s } # the shell asks every ten seconds
  - host: m1
    run: cat first.txt; echo list_snapshots | hbase shell -n
    expect:
      stdout: { contains: ["done=[m3,16020", Timeout elapsed, "0 row(s)"] }
  - host: m1
    run: |
      hbase shell -n <<'END'
      snapshot 't', 'second'
      clone_snapshot 'second', 'copy'
      count 'copy'
      END
    expect:
      stdout: { contains: "=> 3" }
