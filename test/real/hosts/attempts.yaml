name: attempts are counted when an ApplicationMaster is killed
cluster: ../../../clusters/yarn-ha/one-host.yaml
timeline:
  - host: m1
    run: >-
      yarn jar /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-client-jobclient-3.3.6-tests.jar
      sleep -m 1 -r 0 -mt 60000 > /tmp/job.txt 2>&1 &
  - { expect: { application: Sleep job, is: RUNNING }, within: 60s }
  - { expect: { application: Sleep job, attempts: 1 } }
  - { fault: kill, process: MRAppMaster }
  - { expect: { application: Sleep job, attempts: 2 }, within: 30s }
