# After TestWorkPreservingRMRestart.testAppStateSavedButAttemptStateNotSaved.
name: an attempt whose end was not stored ends as its application did, and does not block the queue
cluster: ./cluster.yaml
timeline:
  - { use: ./submit.yaml, with: { map-ms: 5000 } }
  - host: m1
    run: |
      cp $(find /root/store -type f -name 'appattempt_*') /tmp/old
      cp $(find /root/store -type f -name '.appattempt_*.crc') /tmp/old.crc
  - { expect: { application: Sleep job, is: SUCCEEDED }, within: 2m }
  - { expect: { count: MRAppMaster, is: 0 }, within: 1m }
  - host: m1
    run: |
      cp /tmp/old $(find /root/store -type f -name 'appattempt_*')
      cp /tmp/old.crc $(find /root/store -type f -name '.appattempt_*.crc')
  - { use: ./restart.yaml }
  - { use: ./attempts.yaml, with: { are: 1 FINISHED } }
  - host: m1
    run: "yarn application -status $(cat /tmp/app)"
    note: only the record of the attempt had the status
    expect: { contains: ["State : FINISHED", "Final-State : FAILED"] }
  - { use: ./submit.yaml }
