# yaml-language-server: $schema=../../schemas/scenario.json
# A cell gets its time stamp from the clock of the RegionServer, and a read returns the cell with
# the highest one. After the clock is set back, the old value hides the new one. A clock that is
# slowed down instead, as chronyd does by default, reaches the right time without this.
name: a clock that steps back hides a new value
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
