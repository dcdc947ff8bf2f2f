# yaml-language-server: $schema=../../schemas/scenario.json
name: every listener receives every message in order
note: |
  Each message is a sequential znode, and all listeners watch the parent. If all messages were written
  to a single znode, a listener would miss those written between two reads.
cluster:
  extends: ../zk-ensemble/cluster.yaml
  plugins: [recipes]
  hosts: { c1: { roles: listener }, c2: { roles: listener } }
start: running
timeline:
  - { host: m1, run: zkCli.sh create -s /messages/m- first }
  - { fault: pause, process: listener, host: c2, as: nap }
  - { host: m1, run: zkCli.sh create -s /messages/m- second }
  - { host: m1, run: zkCli.sh create -s /messages/m- third }
  - { shows: B8, expect: { event: recipes/heard, host: c1, text: third, times: 1 }, within: 1s }
  - { expect: { event: recipes/heard, host: c2, text: third, times: 0 } }
  - { heal: nap }
  - { expect: { event: recipes/heard, host: c2, text: third, times: 1 }, within: 2s }
  - { expect: { event: recipes/heard, host: c2, times: 3 } }
