# yaml-language-server: $schema=../../schemas/scenario.json
# The active NameNode is paused, but its host is up. sshfence logs in, finds the process
# that uses the port (fuser), and kills it. Compare namenode-paused.yaml, where
# /bin/true stops nothing. Methods are tried in order until one succeeds; /bin/false
# always fails.
name: sshfence kills an unresponsive NameNode
cluster:
  extends: ./cluster.yaml
  conf: { hdfs-site.xml: { dfs.ha.fencing.methods: "${{ matrix.methods }}" } }
matrix:
  methods: [sshfence, "shell(/bin/false)\nsshfence"]
let: { old: active NameNode, new: standby NameNode }
timeline:
  - { fault: pause, process: NameNode, host: old, as: pause }
  - expect: { role: NameNode, host: new, is: active }
    within: 70s..75s # 45 s, 20 s and 5 s of waiting, then up to 2 s for ssh
    since: pause
  - expect:
      - { event: process/exited, program: NameNode, host: old, signal: KILL }
      - { count: active NameNode, is: 1 }
