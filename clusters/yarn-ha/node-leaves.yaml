# yaml-language-server: $schema=../../schemas/scenario.json
# A host needs maintenance while a job runs on it. Its NodeManager gets no new containers, and leaves when
# the job has finished. Without `-g`, the node would leave immediately, and the job would rerun its tasks.
name: a gracefully decommissioned node finishes its work before it leaves
cluster:
  extends: ./cluster.yaml
  conf:
    yarn-site.xml: { yarn.resourcemanager.nodes.exclude-path: /root/excluded }
    /root/excluded: "# none\n" # without the file, no ResourceManager becomes active
timeline:
  - host: m3
    run: |
      cd /root/hadoop-3.3.6/share/hadoop/mapreduce
      yarn jar hadoop-mapreduce-client-jobclient-3.3.6-tests.jar sleep -m 6 -r 0 -mt 10000 > /tmp/job.txt 2>&1 &
  - { expect: { application: Sleep job, is: RUNNING }, within: 30s }
  - { wait: 5s }
  - name: the wrong host, and back
    host: m1
    run: |
      echo m3 > /root/excluded
      yarn rmadmin -refreshNodes -g -server
      yarn node -list -all | grep m3
      echo m2 > /root/excluded
      yarn rmadmin -refreshNodes -g -server
      yarn node -list -all | grep 'm[23]'
    expect: { stdout: { matches: "m3.*DECOMMISSIONING[^]*m2.*DECOMMISSIONING[^]*m3.*RUNNING" } }
  - name: until it has left
    host: m1
    run: yarn rmadmin -refreshNodes -g 120 -client
    expect: { contains: ["are still decommissioning.", "Graceful decommissioning completed in"] }
  - { expect: { role: NodeManager, host: m2, is: gone }, within: 20s } # it waits 17 s for the logs of its applications
  - host: m1
    run: yarn node -list -states DECOMMISSIONED
    expect: { stdout: { contains: m2 } }
  - { host: m3, run: cat /tmp/job.txt, expect: { contains: completed successfully } }
