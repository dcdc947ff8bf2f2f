# yaml-language-server: $schema=../../schemas/scenario.json
# The leader expires the session of a healthy client. Its ephemeral znodes are deleted,
# and the client must open a new session. Use this fault to test how your client
# reacts.
name: a fault expires a healthy client's session
cluster: { extends: ./cluster.yaml, hosts: { c1: {} } }
timeline:
  - host: c1
    run: (echo create -e /lock c1; sleep 20; echo ls /) | zkCli.sh -server m1:2181 > client.txt 2>&1 &
  - expect: { znode: /lock, is: c1 }
    within: 3s
  - { fault: expire-session, as: expiry }
  - expect: { znode: /lock, exists: false }
    within: 50ms
    since: expiry
  - expect: { event: zookeeper/session-expired, since: expiry, timeoutMs: 30000 }
  - host: c1
    run: cat client.txt
    expect: { contains: "state:Expired" }
    within: 5s
