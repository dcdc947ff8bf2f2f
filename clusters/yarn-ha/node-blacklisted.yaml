# yaml-language-server: $schema=../../schemas/scenario.json
# A job avoids a node after a number of task failures there: three by default, and one here. It ignores its
# blacklist once that covers a third of the nodes, but by then the next attempt has a container elsewhere.
name: a job blacklists the node where its task failed
cluster: ./cluster.yaml
timeline:
  - host: m3
    run: >-
      yarn jar /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-client-jobclient-3.3.6-tests.jar
      fail -D mapreduce.job.maxtaskfailures.per.tracker=1 -D mapreduce.map.maxattempts=2 -failMappers > /tmp/job.txt 2>&1
    exit: nonzero
  - host: m3
    run: for host in m1 m2 m3; do ssh $host 'cat /root/hadoop-3.3.6/logs/userlogs/*/*/syslog'; done > /tmp/logs.txt 2>&1; true
  - { host: m3, run: grep -c 'Blacklisted host' /tmp/logs.txt, expect: "2" }
  - host: m3
    run: grep -o 'Ignore blacklisting.*' /tmp/logs.txt
    expect: "Ignore blacklisting set to true. Known: 3, Blacklisted: 1, 33%"
