# yaml-language-server: $schema=../../schemas/scenario.json
# An ApplicationMaster that dies is restarted once, because yarn.resourcemanager.am.max-attempts is 2.
name: a killed ApplicationMaster is restarted only once
cluster: ./cluster.yaml
timeline:
  - host: m3
    run: >-
      yarn jar /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-client-jobclient-3.3.6-tests.jar
      sleep -m 1 -r 0 -mt 60000 > /tmp/job.txt 2>&1 &
  - { expect: { application: Sleep job, is: RUNNING }, within: 60s }
  - { fault: kill, process: MRAppMaster, as: first }
  - { expect: { application: Sleep job, is: ACCEPTED }, within: 2s, since: first }
  - { expect: { application: Sleep job, is: RUNNING }, within: 30s }
  - { fault: kill, process: MRAppMaster, as: second }
  - { expect: { application: Sleep job, is: FAILED }, within: 2s, since: second }
  - host: m3
    run: yarn application -list -appStates FAILED
    expect: { stdout: { contains: Sleep job } }
