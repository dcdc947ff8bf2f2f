# One of each: what a scenario may say.
name: one of everything
note: read by the tests of the language
tags: [slow, lab]
cluster:
  extends: ./cluster.yaml
  hosts:
    c1:
    m2: { ip: 10.0.0.2 }
  conf:
    zoo.cfg: { tickTime: 500 }
  network: { latency: 1ms }
start: running
let: { old: leader QuorumPeerMain, lock: /exclusive_lock/lock, id: 022 }
always: { count: leader QuorumPeerMain, is: at most 1 }
never: { event: zookeeper/elected, leader: { not: old } }
timeline:
  - name: commands
    steps:
      - { host: m1, run: zkServer.sh status, as: status }
      - host: all
        at once: true
        run: |
          echo ${{ lock }} ${{ old.host }}
          echo "${{ status.stdout }}"
        expect: |
          <...>
          ...
        env: { A: 1.10 }
        dir: /root
        stdin: yes
      - host: [m1, c1]
        run: "echo 'a # b'"
        expect: { stderr: { contains: [a, b] }, exit: nonzero, took: at most 2s }
        within: 1s..6s
        every: 500ms
        since: status
  - { write: zoo.cfg, host: m1, from: conf }
  - { write: /etc/profile, host: all, append: "export A=1\n", at: 40s }
  - fault: partition
    between: [old, rest]
    for: 1m30s
    as: cut
  - {
      fault: kill,
      process: QuorumPeerMain,
      host: old,
      after: { event: zookeeper/proposed, nth: 2 },
    }
  - { fault: loss, from: m1, to: [m2, m3], rate: 1.5% }
  - parallel:
      - steps:
          - wait: { event: zookeeper/elected, epoch: more than 1, since: cut }
            within: 10s
          - let: { new: leader QuorumPeerMain }
      - { host: m3, run: jps, expect: { lines: { some: [<pid> QuorumPeerMain], none: Foo } } }
  - expect:
      - { role: QuorumPeerMain, host: new, is: leader }
      - { not: { any: [{ znode: "${{ lock }}", exists: false }, { file: /x, host: m1 }] } }
    within: 20s
    since: cut
    differs: A19 - either may win
    shows: [A19, A24]
  - { expect: { count: each QuorumPeerMain, is: 1..3 }, for: 30s }
  - { wait: cut }
  - { wait: 2s }
  - { heal: all }
eventually: { znode: /a, is: "<int>", dataVersion: 3 }
without: { invariant: zookeeper/agreement, because: this test has none }
