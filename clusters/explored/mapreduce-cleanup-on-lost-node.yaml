# yaml-language-server: $schema=../../schemas/scenario.json
# The ResourceManager reports that a task's node is lost. Before it reruns the task, the
# ApplicationMaster tries 19 times to stop the container on that node. This takes three minutes if
# the host refuses connections, and more than nine if it is unresponsive.
name: a job stalls while its ApplicationMaster tries to reach a lost node
matrix: { wait: [180000, 10000] }
cluster:
  extends: ../yarn-ha/one-host.yaml
  hosts: { m2: { ip: 192.168.0.3 } }
  without: { warning: cluster/added-voter, because: ZooKeeper plays no part here }
  conf:
    workers: |
      m1
      m2
    yarn-site.xml:
      yarn.nodemanager.resource.memory-mb: 2048 # the master fills one node
      yarn.nm.liveness-monitor.expiry-interval-ms: 15000
      yarn.client.nodemanager-connect.max-wait-ms: ${{ matrix.wait }}
timeline:
  - host: m1
    run: |
      cd hadoop-3.3.6/share/hadoop/mapreduce
      (yarn jar hadoop-mapreduce-client-jobclient-3.3.6-tests.jar sleep -m 1 -r 0 -mt 15000 > /root/job.txt 2>&1 &)
  - { expect: { count: map YarnChild, is: 1 }, within: 1m }
  - { let: { lost: map YarnChild } }
  - { fault: kill, process: NodeManager, host: lost }
  - { fault: kill, process: YarnChild, host: lost }
  - { host: lost, run: yarn --daemon start nodemanager }
  - {
      host: m1,
      run: grep -q 'completed successfully' /root/job.txt,
      every: 5s,
      within: 2m,
      as: job,
    }
fails: { by: job, when: { wait: 180000 } }
