# yaml-language-server: $schema=../../schemas/scenario.json
# A NameNode checks its disk every 5 s, and enters safe mode if less than 100 MB is free. It does not
# leave safe mode when space is freed. No property changes this, so an operator has to run a command.
name: the NameNode stays in safe mode after disk space is freed
matrix: { command: [get, leave] }
cluster: ./small-hdfs.yaml
timeline:
  - { fault: disk, host: m1, is: full, free: 50MB, as: full }
  - { wait: 6s }
  - { heal: full }
  - { host: client, run: "hdfs dfsadmin -safemode ${{ matrix.command }}" }
  - { host: client, run: hdfs dfs -mkdir /orders, within: 20s, every: 10s, as: write }
fails: { by: write, when: { command: get } }
