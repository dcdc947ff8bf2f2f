# yaml-language-server: $schema=../../schemas/scenario.json
# The last part of the lab. The active NameNode is stopped, and the other one takes over within
# seconds.
name: the standby takes over when the active NameNode is stopped
cluster: ./cluster.yaml
start: running
let: { old: active NameNode, new: standby NameNode }
timeline:
  - { host: old, run: hdfs --daemon stop namenode, as: stop }
  - host: m3
    run: hdfs haadmin -getServiceState ${{ new.id }}
    expect: active
    within: 6s
    since: stop
    note: namenode-dies.yaml asks how long it takes from the death itself
  - host: m3
    run: hdfs haadmin -getServiceState ${{ old.id }}
    exit: 255
    expect: { stderr: { contains: Connection refused } }
