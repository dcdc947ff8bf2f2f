# yaml-language-server: $schema=../../schemas/scenario.json
# `FileSystemRMStateStore`, the default class, keeps the state in files. In HDFS the other ResourceManager can
# read them, so jobs survive a failover. But nothing stops a formerly active ResourceManager from writing there.
name: jobs survive a failover with the ResourceManager state in HDFS
cluster:
  extends: ./cluster.yaml
  without: { warning: yarn-ha/unfenced-store, because: that is what happens here }
  conf:
    yarn-site.xml:
      yarn.resourcemanager.store.class: >-
        org.apache.hadoop.yarn.server.resourcemanager.recovery.FileSystemRMStateStore
      yarn.resourcemanager.fs.state-store.uri: hdfs://hdfs-cluster/yarn/state
let: { old: active ResourceManager, new: standby ResourceManager }
timeline:
  - host: m3
    run: >-
      yarn jar /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-client-jobclient-3.3.6-tests.jar
      sleep -m 1 -r 0 -mt 60000 > /tmp/job.txt 2>&1 &
  - { expect: { application: Sleep job, is: RUNNING }, within: 60s, shows: B26 }
  - host: m3
    run: hdfs dfs -ls -R /yarn/state/FSRMStateRoot/RMAppRoot
    expect: { stdout: { contains: [application_, appattempt_] } }
  - { fault: stop, process: ResourceManager, host: old }
  - { expect: { role: ResourceManager, host: new, is: active }, within: 10s }
  - { expect: { application: Sleep job, is: FINISHED }, within: 3m }
