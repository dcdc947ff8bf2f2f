# yaml-language-server: $schema=../../schemas/scenario.json
# An ensemble is restored from a backup. All servers get the same files, because a server that kept its
# own would have the latest transactions, win the election, and undo the restore. Writes made after the
# backup are lost. The invariants would report this if `accept-loss` did not declare it as intended.
name: ZooKeeper is restored from a backup
cluster: quorate/zookeeper
let: { data: /root/zookeeper-3.8.4/data }
timeline:
  - { host: c1, run: zkCli.sh -server m1 create /config monday }
  - name: the backup
    host: m1
    run: scp -r ${{ data }}/version-2 c1:/root/backup
  - { host: c1, run: zkCli.sh -server m1 set /config broken }
  - { host: each QuorumPeerMain, run: zkServer.sh stop }
  - { accept-loss: QuorumPeerMain }
  - name: the restore
    host: [m1, m2, m3]
    run: |
      mv ${{ data }}/version-2 /root/before-restore
      scp -r c1:/root/backup ${{ data }}/version-2
      zkServer.sh start
  - { expect: [{ cluster: whole }, { cluster: serving }], within: 1m }
  - { expect: { znode: /config, is: monday } }
  - { host: c1, run: zkCli.sh -server m2 set /config tuesday }
eventually: { znode: /config, is: tuesday }
