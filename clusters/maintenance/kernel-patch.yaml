# yaml-language-server: $schema=../../schemas/scenario.json
# The three HDFS masters get a new kernel, one at a time, while a client appends to a file. Each is rebooted
# over ssh, as in a runbook. The next reboot waits until all daemons are in sync and a client can write.
name: patching the kernel on the masters loses no writes
cluster:
  extends: quorate/hdfs-ha-tuned
  systemd: {} # the daemons start at boot
workloads:
  users: { workload: hdfs-ha/append, host: c1, every: 5s }
timeline:
  - { expect: { measure: users.acknowledged, is: at least 2 }, within: 1m }
  - each: { master: each JournalNode }
    steps:
      - { host: c1, run: "ssh ${{ master }} sudo systemctl reboot", exit: [0, 255] }
      - { expect: [{ cluster: redundant }, { cluster: serving }], within: 5m }
always: { count: JournalNode, is: at least 2 }
eventually:
  - { measure: users.lost, is: 0 }
  - { measure: users.longest-outage, is: at most 1m }
