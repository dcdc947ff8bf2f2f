# yaml-language-server: $schema=../../schemas/scenario.json
# ApplicationMasters may use a tenth of the cluster (maximum-am-resource-percent), which is enough for one
# here. The second job waits for the first, although most of the cluster is free.
name: a second job waits when the queue has reached its ApplicationMaster resource limit
cluster: ./cluster.yaml
timeline:
  - host: m3
    run: |
      cd /root/hadoop-3.3.6/share/hadoop/mapreduce
      yarn jar hadoop-mapreduce-client-jobclient-3.3.6-tests.jar sleep -m 2 -r 0 -mt 60000 > /tmp/1.txt 2>&1 &
      sleep 5
      yarn jar hadoop-mapreduce-examples-3.3.6.jar pi 2 10 > /tmp/2.txt 2>&1 &
  - { expect: { application: Sleep job, is: RUNNING }, within: 30s }
  - { expect: { application: QuasiMonteCarlo, is: ACCEPTED }, within: 30s }
  - host: m1
    run: |
      of() { yarn application -list -appStates $1 | grep -o 'application_[0-9_]*'; }
      yarn application -status $(of ACCEPTED)
      attempt=$(yarn applicationattempt -list $(of RUNNING) | grep -o 'appattempt_[0-9_]*')
      yarn container -list $attempt
    expect:
      stdout:
        contains: ["Queue's AM resource limit exceeded.", "Total number of containers :3"]
  - { expect: { application: QuasiMonteCarlo, is: ACCEPTED }, for: 20s }
  - { expect: { application: QuasiMonteCarlo, is: FINISHED }, within: 90s }
