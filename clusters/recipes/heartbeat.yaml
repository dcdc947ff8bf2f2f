# yaml-language-server: $schema=../../schemas/scenario.json
name: a crashed member is detected on session expiry, and a departing one immediately
note: |
  Members are not polled for liveness. Instead, each has an ephemeral znode, so detecting a failure
  takes one session timeout: 6 s here.
cluster:
  extends: ../zk-ensemble/cluster.yaml
  plugins: [recipes]
  hosts:
    c1: { roles: heartbeat }
    c2: { roles: heartbeat }
    c3: { roles: heartbeat-monitor }
start: running
timeline:
  - { expect: { count: member heartbeat, is: 2 }, within: 2s }
  - { fault: power-off, host: c1, as: dead }
  - { shows: B9, expect: { event: recipes/member-missed, times: 1 }, within: 4s..9s, since: dead }
  - { expect: { event: recipes/member-missed, member: "c1-<int>", times: 1 } }
  - { expect: { role: heartbeat, host: c2, is: member } }
