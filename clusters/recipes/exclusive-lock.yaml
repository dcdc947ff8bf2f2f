# yaml-language-server: $schema=../../schemas/scenario.json
name: an exclusive lock passes to the next client when its holder's session expires
cluster:
  extends: ../zk-ensemble/cluster.yaml
  hosts: { c1: {}, c2: {} } # clients on machines of their own: a partition cuts between hosts
start: running
let: { lock: /exclusive_lock/lock }
timeline:
  - { host: c1, run: zkCli.sh -server m1:2181 create /exclusive_lock }

  # Two people, each with an open zkCli.sh.
  - { host: c1, run: "zkCli.sh -server m1:2181", terminal: alice }
  - { host: c2, run: "zkCli.sh -server m2:2181", terminal: bob }
  - shows: B12
    terminal: alice
    type: create -e ${{ lock }} alice
    expect: Created /exclusive_lock/lock
  - terminal: bob
    type: create -e ${{ lock }} bob
    expect: "Node already exists: /exclusive_lock/lock"
  - terminal: bob
    type: ls -w /exclusive_lock
    expect: "[lock]"
  - expect: { znode: "${{ lock }}", is: alice, owner: alice, dataVersion: 0 }

  - fault: partition # alice is cut off, not dead
    between: [c1, rest]
    as: cut
  - terminal: bob # nothing typed: what the program prints by itself
    expect: { output: { contains: "type:NodeChildrenChanged path:/exclusive_lock" } }
    within: 20s..34s # 30 s after her last ping (at most 10 s old), up to a tick
    since: cut
  - terminal: bob
    type: create -e ${{ lock }} bob
    expect: Created /exclusive_lock/lock
  - heal: cut
  - terminal: alice
    expect: { output: { contains: "state:Expired" } }
    within: 20s # her SYNs were lost; the next one is sent up to 16 s after the last
  - expect: { znode: "${{ lock }}", is: bob, owner: bob }
    for: 10s # and it stays his
