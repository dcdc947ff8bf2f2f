# yaml-language-server: $schema=../../schemas/scenario.json
# A NodeManager restarts while it is running a job. Containers are separate processes.
# - By default, the next NodeManager does not know about them. The ResourceManager starts another
#   ApplicationMaster, and the task starts over.
# - With yarn.nodemanager.recovery.enabled, it recovers them, and the job continues.
# - A NodeManager that is stopped rather than killed terminates its containers first, unless it is "supervised".
name: a NodeManager restarts during a job
matrix:
  restart:
    - { name: by default, hit: kill, recovery: false, supervised: false, masters: 2 }
    - { name: with recovery, hit: kill, recovery: true, supervised: false, masters: 1 }
    - { name: "stopped, with recovery", hit: stop, recovery: true, supervised: false, masters: 2 }
    - { name: supervised, hit: stop, recovery: true, supervised: true, masters: 1 }
cluster:
  extends: ./one-host.yaml
  conf:
    yarn-site.xml:
      yarn.nodemanager.address: m1:8041 # recovery needs the same port again
      yarn.nodemanager.recovery.enabled: "${{ matrix.restart.recovery }}"
      yarn.nodemanager.recovery.supervised: "${{ matrix.restart.supervised }}"
timeline:
  - host: m1
    run: |
      cd hadoop-3.3.6/share/hadoop/mapreduce
      yarn jar hadoop-mapreduce-client-jobclient-3.3.6-tests.jar sleep -m 1 -r 0 -mt 40000 > /root/job.txt 2>&1 &
  - { expect: { process: YarnChild, host: m1, is: running }, within: 30s }
  - { wait: 5s }
  - { fault: "${{ matrix.restart.hit }}", process: NodeManager }
  - { expect: { process: NodeManager, host: m1, is: gone }, within: 20s } # a stop waits 17 s for the logs of its applications
  - { host: m1, run: yarn --daemon start nodemanager }
  - host: m1
    run: cat /root/job.txt
    expect: { stdout: { contains: completed successfully } }
    within: 3m
  - host: m1
    run: yarn applicationattempt -list $(grep -o 'application_[0-9_]*' /root/job.txt | head -1)
    expect:
      stdout: { contains: "Total number of application attempts :${{ matrix.restart.masters }}" }
