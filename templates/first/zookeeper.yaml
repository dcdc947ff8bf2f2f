name: a znode survives a crash of the ZooKeeper leader
cluster: ./cluster.yaml

# `running`: the servers are configured and started before the first step.
start: running

# Names the current leader's host. `old` still refers to it after another server takes over.
let: { old: leader QuorumPeerMain }

timeline:
  - name: (1) create a znode
    steps:
      # Runs a command on m1. It must exit with status 0, unless `exit:` says otherwise.
      - { host: m1, run: zkCli.sh create /greeting hello }

  - name: (2) kill the leader
    steps:
      - { fault: kill, process: QuorumPeerMain, host: old, as: kill }
      # Another server must become the leader within five seconds.
      - expect: { count: leader QuorumPeerMain, except: old, is: 1 }
        within: 5s
        since: kill

  - name: (3) read the znode back
    steps:
      # Runs on the new leader. `some` means that the output must include these lines.
      - host: leader QuorumPeerMain
        run: zkCli.sh get /greeting
        expect: { lines: { some: [hello] } }

  - name: (4) the old leader rejoins as a follower
    steps:
      - { host: old, run: zkServer.sh start }
      - expect: { role: QuorumPeerMain, host: old, is: follower }
        within: 20s # its start takes up to 8 s

# Checked continuously, from the first step to the last.
never: { count: leader QuorumPeerMain, is: at least 2 }

# To see a failure report, change `hello` to `goodbye` in step (3) and run the scenario again.
