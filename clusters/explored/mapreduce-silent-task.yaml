# yaml-language-server: $schema=../../schemas/scenario.json
# A task dies together with its NodeManager. The new NodeManager uses a different port, so it counts
# as a new node. The task's death goes unnoticed until the old node expires or the ApplicationMaster
# times the task out. Each takes ten minutes by default.
name: a job waits for a task that died with its NodeManager
matrix: { timeout: [600000, 30000] }
cluster:
  extends: ../yarn-ha/one-host.yaml
  conf:
    mapred-site.xml: { mapreduce.task.timeout: "${{ matrix.timeout }}" }
timeline:
  - host: m1
    run: |
      cd hadoop-3.3.6/share/hadoop/mapreduce
      yarn jar hadoop-mapreduce-client-jobclient-3.3.6-tests.jar sleep -m 1 -r 0 -mt 15000 > /root/job.txt 2>&1 &
  - { expect: { process: YarnChild, host: m1, is: running }, within: 1m }
  - { wait: 8s }
  - { fault: kill, process: NodeManager }
  - { fault: kill, process: YarnChild }
  - { host: m1, run: yarn --daemon start nodemanager }
  - host: m1
    run: cat /root/job.txt
    expect: { stdout: { contains: completed successfully } }
    every: 10s
    within: 5m
    as: job
fails: { by: job, when: { timeout: 600000 } }
