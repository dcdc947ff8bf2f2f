# yaml-language-server: $schema=../../schemas/scenario.json
# A single rule states what must happen whenever a leader dies. In `whenever`, `leader` means the
# current leader, so the rule also covers leaders that are elected later.
name: every leader that dies is replaced within two seconds
cluster: ./cluster.yaml
timeline:
  - repeat: 3
    steps:
      - { fault: kill, process: leader QuorumPeerMain }
      - { wait: 3s }
      - { heal: daemons }
      - { expect: { cluster: whole }, within: 10s }
whenever:
  when: { process: leader QuorumPeerMain, is: gone }
  then: { event: zookeeper/established }
  within: 2s
