# yaml-language-server: $schema=../../schemas/scenario.json
# A cell is timestamped by the RegionServer's clock, and a read returns the cell with the highest
# timestamp. After the clock is set back, the old value hides the new one. Slewing the clock, as
# chronyd does by default, avoids the problem.
name: a backward clock step hides a newly written HBase value
matrix:
  correction:
    - { name: step, step: { fault: clock, host: [m1, m2, m3], behind: 20s } }
    - { name: slew, step: { fault: clock, host: [m1, m2, m3], rate: -80000 } }
cluster: ../hbase/cluster.yaml
timeline:
  - host: m3
    run: echo "create 'orders', 'item'; put 'orders', 'anna', 'item:name', 'tea'" | hbase shell -n
  - ${{ matrix.correction.step }}
  - host: m3
    run: echo "put 'orders', 'anna', 'item:name', 'milk'" | hbase shell -n
  - { expect: { row: anna, table: orders, column: "item:name", is: milk }, as: read }
fails: { by: read, when: { correction: step } }
