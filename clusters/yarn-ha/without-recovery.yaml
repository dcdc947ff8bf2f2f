# yaml-language-server: $schema=../../schemas/scenario.json
# Many tutorials leave yarn.resourcemanager.recovery.enabled at its default, false. The other
# ResourceManager takes over as usual, but knows of no applications. When a node registers, its
# containers are stopped, and the job is lost.
name: a failover loses the job when recovery is disabled
cluster:
  extends: ./cluster.yaml
  without: { warning: yarn-ha/recovery-off, because: that is what happens here }
  conf: { yarn-site.xml: { yarn.resourcemanager.recovery.enabled: false } }
let: { old: active ResourceManager, new: standby ResourceManager }
timeline:
  - host: m3
    run: >-
      yarn jar /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-client-jobclient-3.3.6-tests.jar
      sleep -m 1 -r 0 -mt 300000 > /tmp/job.txt 2>&1 &
  - { expect: { application: Sleep job, is: RUNNING }, within: 60s }
  - { fault: kill, process: ResourceManager, host: old, as: kill }
  - { expect: { role: ResourceManager, host: new, is: active }, within: 6s..14s, since: kill }
  - expect: { process: MRAppMaster, is: gone }
    within: 100s
    since: kill
    differs: B28 - only with recovery, which is off by default
  - host: m3
    run: yarn application -list -appStates ALL
    expect: { stdout: { contains: "tags: []):0" } }
