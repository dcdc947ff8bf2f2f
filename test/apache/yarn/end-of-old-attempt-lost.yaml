# After TestRMRestart.testRMRestartOnMissingAttempts.
name: an earlier attempt whose end was not stored has failed, and the later one goes on
cluster: ./cluster.yaml
timeline:
  - { use: ./submit.yaml, with: { map-ms: 60000 } }
  - host: m1
    run: |
      cp $(find /root/store -type f -name 'appattempt_*01') /tmp/old
      cp $(find /root/store -type f -name '.appattempt_*01.crc') /tmp/old.crc
  - { fault: kill, process: MRAppMaster }
  - { wait: { event: yarn-ha/attempt, state: RUNNING }, within: 2m }
  - host: m1
    run: |
      cp /tmp/old $(find /root/store -type f -name 'appattempt_*01')
      cp /tmp/old.crc $(find /root/store -type f -name '.appattempt_*01.crc')
  - { use: ./restart.yaml }
  - { expect: { application: Sleep job, is: RUNNING }, within: 2m }
  - { use: ./attempts.yaml, with: { are: 1 FAILED 2 RUNNING } }
  - { expect: { application: Sleep job, is: SUCCEEDED }, within: 2m }
