# yaml-language-server: $schema=../../schemas/scenario.json
# New settings require a restart of every server. `graceful_stop.sh` moves the regions off a RegionServer before
# stopping it, and moves them back. `rolling-restart.sh` does that for all RegionServers, or restarts the masters.
name: a rolling restart of HBase while a client writes
cluster: ./cluster.yaml
workloads: { rows: { workload: hbase/rows, regions: 6, every: 2s, host: m2 } }
without: { warning: check/known-bug, because: the bug only misplaces or delays a region }
timeline:
  - { wait: 10s }
  - host: m1
    run: graceful_stop.sh --restart --reload m3
    expect:
      {
        output:
          {
            contains:
              [Unloaded m3 region(s), Reloaded m3 region(s), Restoring balancer state to true],
          },
      }
  - { expect: { cluster: redundant }, within: 1m }
  - host: m1
    run: rolling-restart.sh --graceful --movetimeout 600 # without this option, it restarts nothing
    expect: { output: { contains: [Reloaded m1 region(s), Reloaded m3 region(s)] } }
  - { expect: { cluster: redundant }, within: 1m }
  - { host: m1, run: rolling-restart.sh }
  - expect:
      - { count: active HMaster, is: 1 }
      - { count: backup HMaster, is: 1 }
      - { count: online HRegionServer, is: 3 }
    within: 10s
