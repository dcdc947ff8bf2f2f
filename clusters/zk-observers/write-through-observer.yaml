# yaml-language-server: $schema=../../schemas/scenario.json
# Clients do not notice whether their server is an observer. It forwards a write to the leader, the
# three voters decide, and the observer gets the result as INFORM.
name: an observer forwards writes for the voters to commit
cluster: ./cluster.yaml
timeline:
  - host: o1
    run: zkServer.sh status
    expect: { output: { contains: "Mode: observer" } }
  - { host: o1, run: zkCli.sh create /from-afar o1 }
  - expect:
      - { znode: /from-afar, is: o1, seen-from: o1 }
      - { znode: /from-afar, is: o1, seen-from: o2 }
      - { znode: /from-afar, is: o1, seen-from: m1 }
    within: 50ms
    note: read-your-writes for its own client at once, the others a packet later
  - host: o2
    run: zkCli.sh get /from-afar
    expect: { lines: { some: [o1] } }
