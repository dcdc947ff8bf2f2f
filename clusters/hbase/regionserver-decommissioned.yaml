# yaml-language-server: $schema=../../schemas/scenario.json
# A host needs maintenance. An administrator decommissions its RegionServer, so that its regions
# move away before it stops, and clients see almost no downtime.
name: a RegionServer is decommissioned for maintenance
cluster: ./cluster.yaml
workloads:
  rows: { workload: hbase/rows, host: m2, regions: 6, every: 1s }
timeline:
  - { wait: 3s }
  - host: m1
    run: |
      echo "decommission_regionservers 'm3', true" | hbase shell -n
  - host: m1
    note: Nothing is left on m3. Its znode tells everybody.
    run: |
      echo "status 'simple'" | hbase shell -n | grep -A 1 'm3:16020'
      hbase zkcli ls /hbase/draining 2>&1 | tail -n 1
    expect: { stdout: { contains: [numberOfOnlineRegions=0, "[m3,16020,"] } }
    within: 10s
  - { host: m3, run: hbase-daemon.sh stop regionserver }
  - { wait: 10s }
  - { host: m3, run: hbase-daemon.sh start regionserver }
  - host: m1
    note: A server that starts again has a new name, so it may have regions at once.
    run: |
      echo 'balancer' | hbase shell -n > /dev/null
      echo "status 'simple'" | hbase shell -n | grep -A 1 'm3:16020' | grep -o 'OnlineRegions=[1-9]'
    within: 10s
eventually:
  - { measure: rows.lost, is: 0 }
  - { measure: rows.max, is: at most 2s }
