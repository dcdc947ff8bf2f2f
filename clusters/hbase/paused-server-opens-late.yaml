# yaml-language-server: $schema=../../schemas/scenario.json
# The master assigns regions to a paused server. When the server resumes, it sees the request before
# it learns that its session has expired. By then it has lost its log, so it cannot open them.
name: a RegionServer that was declared dead cannot open regions
cluster: ./cluster.yaml
timeline:
  - { fault: pause, process: HRegionServer, host: m3, as: pause }
  - host: m1
    run: echo "create 'orders', 'item', SPLITS => ['g', 'n']" | hbase shell -n
  - { expect: { event: hbase/server-fenced, since: pause } }
  - host: m1
    run: echo "['a', 'h', 'z'].each { |row| put 'orders', row, 'item:name', 'tea' }" | hbase shell -n
  - { fault: delay, between: [m3, rest], ports: [2181, 16000], by: 2s }
  - { heal: pause }
  - { expect: { process: HRegionServer, host: m3, is: gone }, within: 30s }
  - { expect: { event: hbase/region-opened, host: m3, since: pause, times: 0 } }
  - {
      host: m1,
      run: echo "count 'orders'" | hbase shell -n,
      expect: { stdout: { contains: 3 row(s) } },
    }
