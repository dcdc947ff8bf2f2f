name: a row is readable after its RegionServer has stopped
cluster: quorate/hbase
timeline:
  - { host: c1, run: hbase shell -n, stdin: "create 't', 'f'\nput 't', 'r1', 'f:q', 'v'" }
  - { fault: stop, process: any HRegionServer of t }
  - {
      host: c1,
      run: hbase shell -n,
      stdin: "get 't', 'r1'",
      expect: { contains: value=v },
      within: 3m,
    }
