# yaml-language-server: $schema=../../../schemas/scenario.json
# HBASE-28659, in 2.6 but not in 2.5.13: regions stayed closed after a RegionServer and the master had died.
# - The master died while recovering the RegionServer. The next one resumed the ServerCrashProcedure.
# - It had no entry for the dead server in its memory. The procedure failed with a NullPointerException.
# - Fix: a missing entry is tolerated.
name: a new master resumes the recovery of a dead RegionServer
cluster: ../cluster.yaml
matrix: { behaviour: [fixed, old] }
workloads:
  rows: { workload: hbase/rows, host: m2, regions: 3, every: 1s }
timeline:
  - { fault: hbase/behaviour, of: HBASE-28659, is: "${{ matrix.behaviour }}" }
  - { wait: 2s }
  - { fault: kill, process: HRegionServer, host: m3 }
  - { wait: { event: hbase/server-fenced }, within: 5s } # four seconds for the lease of the log follow
  - { fault: kill, process: HMaster, host: m1, as: death }
  - expect: { event: hbase/server-recovered, times: 1 }
    within: 30s
    since: death
    as: recovery
fails: { by: recovery, when: { behaviour: old } }
