# yaml-language-server: $schema=../../schemas/scenario.json
# One scenario for each way to lose a leader. The matrix holds the step that differs, and a step
# file holds the shared steps. `quorate explain` shows the result. With `--param soon=1s` the
# partition fails.
name: committed data survives the loss of the leader
cluster: ./cluster.yaml
tags: [elections]
params:
  soon: { type: duration, default: 30s, about: by when another must lead }
matrix:
  hit:
    - { name: killed, fault: kill, process: leader QuorumPeerMain, as: hit }
    - { name: paused, fault: pause, process: leader QuorumPeerMain, as: hit }
    - { name: powered off, fault: power-off, host: old, as: hit }
    - { name: cut off, fault: partition, between: [old, rest], as: hit }
let: { old: leader QuorumPeerMain, others: each follower QuorumPeerMain }
timeline:
  - each: { n: [1, 2, 3] }
    steps:
      - { host: "m${{ n }}", run: "zkCli.sh create /from-m${{ n }} written-${{ n }}" }
  - ${{ matrix.hit }}
  - each: { n: [1, 3] }
    steps:
      - use: ./steps/another-leads.yaml
        with:
          others: others
          since: hit
          soon: ${{ params.soon }}
          path: /from-m${{ n }}
          data: written-${{ n }}
whenever: { when: { not: { cluster: led } }, then: { cluster: led }, within: 15s }
never: { event: zookeeper/truncated }
