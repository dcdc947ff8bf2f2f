# yaml-language-server: $schema=../../../schemas/scenario.json
# HBASE-23187, fixed in 2.3.0: a region that had been split came back alongside its daughters.
# - After a split, only the master's memory recorded that the parent region was gone. In hbase:meta
#   it was merely closed.
# - A new master found a closed region of an enabled table, and opened it.
# - Fix: masters check in hbase:meta whether the region is split.
name: a new master does not reopen a region that was split
cluster: ../cluster.yaml
matrix: { behaviour: [fixed, old] }
timeline:
  - { fault: hbase/behaviour, of: HBASE-23187, is: "${{ matrix.behaviour }}" }
  - host: m3
    run: hbase shell -n
    stdin: |
      create 't', 'f'
      put 't', 'a', 'f:q', '1'
      put 't', 'x', 'f:q', '2'
      split 't', 'm'
  - { wait: 3s }
  - { fault: kill, process: HMaster, host: m1 }
  - { expect: { role: HMaster, host: m2, is: active }, within: 20s }
  - { wait: 1s }
fails: { by: hbase/one-region-per-key, when: { behaviour: old } }
