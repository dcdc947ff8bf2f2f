# yaml-language-server: $schema=../../schemas/scenario.json
# A byte in a follower's log is corrupted. The checksum does not match, and the server refuses to
# start. zkTxnLogToolkit.sh can recompute the checksum, but cannot restore the byte, so the server
# starts with wrong data. It is better to delete its files, and let it copy the leader's data, as
# this scenario does at the end.
name: repairing a checksum does not repair the corrupt transaction
cluster: ./cluster.yaml
without:
  invariant: zookeeper/prefix-consistency
  because: a server that is given a wrong log breaks it, which is the point
let: { rotten: any follower QuorumPeerMain, sound: leader QuorumPeerMain }
timeline:
  - { host: sound, run: zkCli.sh create /price 1000 }
  - { host: rotten, run: zkServer.sh stop }
  - host: rotten
    dir: /root/zookeeper-3.8.4/data/version-2
    run: |
      head -c 135 log.100000001 > rotten
      echo -n 9 >> rotten
      tail -c +137 log.100000001 >> rotten
      mv rotten log.100000001
  - { host: rotten, run: zkServer.sh start, exit: 1 }
  - host: rotten
    dir: /root/zookeeper-3.8.4/data/version-2
    run: zkTxnLogToolkit.sh log.100000001
    expect:
      stdout: { matches: "CRC ERROR - .* create /price,9000," }
  - host: rotten
    dir: /root/zookeeper-3.8.4/data/version-2
    run: |
      echo yes | zkTxnLogToolkit.sh -r log.100000001
      mv log.100000001.fixed log.100000001
    expect: { stdout: { contains: written with 1 fixed CRC error } }
  - { host: rotten, run: zkServer.sh start }
  - expect:
      - { znode: /price, is: "1000", seen-from: sound }
      - { znode: /price, is: "9000", seen-from: rotten }
    within: 5s
    note: two servers of one ensemble, and two truths
  - host: rotten
    run: |
      zkServer.sh stop
      rm -r /root/zookeeper-3.8.4/data/version-2
      zkServer.sh start
  - expect: { znode: /price, is: "1000", seen-from: rotten }
    within: 5s
