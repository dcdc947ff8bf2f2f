# yaml-language-server: $schema=../../schemas/scenario.json
# An ApplicationMaster exits with its job. After that, clients query the JobHistoryServer. If it is
# not running, they retry port 10020 until they give up.
name: clients need the JobHistoryServer to query finished jobs
cluster:
  extends: ./one-host.yaml
  conf:
    mapred-site.xml:
      mapreduce.jobhistory.address: m1:10020
      mapreduce.jobhistory.webapp.address: m1:19888
timeline:
  - host: m1
    run: |
      yarn jar hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar pi 2 10
      mapred job -list all | grep -o '^ *job_[0-9_]*' > job.txt
  - host: m1
    run: mapred job -status $(cat job.txt)
    expect:
      exit: 1
      stderr:
        contains:
          - Redirecting to job history server
          - "Retrying connect to server: m1/192.168.0.2:10020. Already tried 9 time(s)"
  - { host: m1, run: mapred --daemon start historyserver }
  - { expect: { role: JobHistoryServer, host: m1, is: serving }, within: 10s }
  - host: m1
    run: |
      mapred job -status $(cat job.txt)
      mapred job -history $(cat job.txt)
      yarn applicationattempt -list $(sed s/job/application/ job.txt)
      curl -s http://m1:19888/ws/v1/history/mapreduce/jobs
      hdfs dfs -ls -R /tmp/hadoop-yarn/staging/history
    expect:
      stdout:
        contains:
          - "Job state: SUCCEEDED"
          - "Status: SUCCEEDED"
          - '"name":"QuasiMonteCarlo"'
          - -QuasiMonteCarlo-
          - http://m1:8088/proxy/application_
