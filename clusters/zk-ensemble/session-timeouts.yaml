# yaml-language-server: $schema=../../schemas/scenario.json
# A client requests a timeout, and the server limits it to 2 to 20 ticks (4 s to 40 s with tickTime
# 2000). When a client is killed, its connection ends at once, but its session only after the
# timeout. A lock therefore outlives its holder.
name: a killed client's session lasts until its negotiated timeout
cluster: { extends: ./cluster.yaml, hosts: { c1: {} } }
timeline:
  - host: c1
    run: (sleep 60) | zkCli.sh -server m1:2181 -timeout 1000 > impatient.txt 2>&1 &
  - wait: { event: zookeeper/session-opened, timeoutMs: 4000 }
    within: 3s
  - host: c1
    run: (sleep 60) | zkCli.sh -server m1:2181 -timeout 600000 > patient.txt 2>&1 &
  - wait: { event: zookeeper/session-opened, timeoutMs: 40000 }
    within: 3s
  - host: c1
    run: (echo create -e /lock c1; sleep 60) | zkCli.sh -server m3:2181 -timeout 6000 > holder.txt 2>&1 &
  - expect: { znode: /lock, is: c1 }
    within: 3s
  - { host: c1, run: pkill -9 -n -f ZooKeeperMain, as: kill }
  - expect: { znode: /lock, exists: false }
    within: 4s..9s
    since: kill
    note: 6 s after its last ping, up to a tick; not when the connection broke
