# yaml-language-server: $schema=../../schemas/scenario.json
# A NameNode looks at its disk every 5 s, and enters safe mode with less than 100 MB free. It does
# not leave safe mode when there is space again. No key changes that, so the cure is a command.
name: safe mode outlasts a full disk
matrix: { command: [get, leave] }
cluster: ./small-hdfs.yaml
timeline:
  - { fault: disk, host: m1, is: full, free: 50MB, as: full }
  - { wait: 6s }
  - { heal: full }
  - { host: client, run: "hdfs dfsadmin -safemode ${{ matrix.command }}" }
  - { host: client, run: hdfs dfs -mkdir /orders, within: 20s, every: 10s, as: write }
fails: { by: write, when: { command: get } }
