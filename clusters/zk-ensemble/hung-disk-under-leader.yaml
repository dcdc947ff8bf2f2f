# yaml-language-server: $schema=../../schemas/scenario.json
# The leader's disk hangs: writes never return. The leader still sends pings, so its followers stay
# connected. With both followers up, the ensemble keeps working, because two disks are a quorum.
# With one follower down, nothing is committed, although every server reports that it is healthy.
# Only a write reveals the problem.
name: an ensemble looks healthy although the leader's disk hangs
cluster: ./cluster.yaml
let: { lead: leader QuorumPeerMain, lost: any follower QuorumPeerMain }
timeline:
  - host: lead
    run: (sleep 20; echo create /stuck 1; sleep 300) | zkCli.sh -server localhost:2181 > client.txt 2>&1 &
    note: a session from before; a new one would need a transaction, too
  - wait: { event: zookeeper/session-opened }
    within: 3s
  - { fault: disk, host: lead, is: hung, as: hang }
  - { host: lost, run: zkCli.sh create /by-two-followers 1 }
  - { fault: kill, process: QuorumPeerMain, host: lost, as: kill }
  - wait: { event: zookeeper/proposed, host: lead }
    within: 25s
  - name: unavailable, and healthy
    never:
      - { event: zookeeper/committed }
      - { event: zookeeper/looking }
    steps:
      - expect:
          - { role: QuorumPeerMain, host: lead, is: leader }
          - { znode: /stuck, exists: false }
        for: 2m
      - host: lead
        run: zkServer.sh status
        expect: { output: { contains: "Mode: leader" } }
  - host: lead
    run: cat client.txt
    expect: { contains: KeeperErrorCode = ConnectionLoss for /stuck }
    note: even its pings had to wait behind the write, so the client gave up on the server
  - heal: hang
  - expect: { znode: /stuck, is: 1 }
    within: 1s
    note: two minutes late the write takes place; a lost connection is not a lost write
