# yaml-language-server: $schema=../../schemas/scenario.json
# The active master is killed and restarted on the same host. The new process deletes its
# predecessor's znode, so there is no wait for the session to expire. Both masters then compete to
# become active, and either can win.
name: a restarted master deletes its predecessor's znode
cluster: ./cluster.yaml
timeline:
  - { host: m1, run: rm /tmp/hbase-root-master.znode } # or the start script would tell ZooKeeper
  - { fault: kill, process: HMaster, host: m1, as: death }
  - { host: m1, run: hbase-daemon.sh start master }
  - { wait: { event: hbase/master-elected }, within: 8s, since: death }
  - expect:
      - { count: active HMaster, is: 1 }
      - { count: backup HMaster, is: 1 }
    within: 20s
    since: death
  - host: m1
    run: grep -c "master was restarted? Deleting node" /root/hbase-2.5.13/logs/hbase-root-master-m1.log
    expect: "1"
