name: YARN refuses jobs and refreshes
cluster:
  plugins: [zookeeper, hdfs-ha, yarn-ha]
  hosts: [m1, m2, m3]
  conf:
    workers: "m3\n"
    zoo.cfg: { server.1: "m1:2888:3888", server.2: "m2:2888:3888", server.3: "m3:2888:3888" }
    core-site.xml: { fs.defaultFS: hdfs://m1:9000 }
    hdfs-site.xml: { dfs.replication: 1 }
    yarn-site.xml:
      yarn.resourcemanager.ha.enabled: true
      yarn.resourcemanager.cluster-id: yarn
      yarn.resourcemanager.ha.rm-ids: rm1,rm2
      yarn.resourcemanager.hostname.rm1: m1
      yarn.resourcemanager.hostname.rm2: m2
      yarn.resourcemanager.connect.retry-interval.ms: 1000
      hadoop.zk.address: m1:2181,m2:2181,m3:2181
      yarn.nodemanager.aux-services: mapreduce_shuffle
    mapred-site.xml:
      mapreduce.framework.name: yarn
      mapreduce.application.classpath: /root/hadoop-3.3.6/share/hadoop/mapreduce/*,/root/hadoop-3.3.6/share/hadoop/mapreduce/lib/*
let: { active: active ResourceManager }
timeline:
  - host: m3
    run: |
      jar=$HADOOP_HOME/share/hadoop/mapreduce/hadoop-mapreduce-client-jobclient-3.3.6-tests.jar
      job() { yarn jar $jar sleep -Dmapreduce.am.max-attempts=1 -Dmapreduce.map.maxattempts=1 "$@" -m 1 -r 0 -mt 7000 >/tmp/job 2>&1; }
      web1=-Dyarn.resourcemanager.webapp.address.rm1=m1:8088 web2=-Dyarn.resourcemanager.webapp.address.rm2=m2:8088
      large='-Dmapreduce.map.memory.mb=1024 -Dmapreduce.map.java.opts=-Xmx4g'
  - name: without web addresses
    host: m3
    run: job || grep -o 'failed 1 times' /tmp/job | head -1
    expect: failed 1 times
  - host: m3
    run: cat $HADOOP_HOME/logs/userlogs/*_0001/*/syslog | grep -o 'Webapps failed to start'
    expect: Webapps failed to start
  - name: with one of two
    host: m3
    run: job $web1 || grep -o 'failed 1 times' /tmp/job | head -1
    expect: failed 1 times
  - name: with both, and by default also with a heap beyond the limit of the container
    host: m3
    run: job $web1 $web2 $large
  - name: and where the NodeManager checks memory itself
    host: m3
    run: |
      yarn --daemon stop nodemanager 2>/dev/null
      sed -i 's#</configuration>#<property><name>yarn.nodemanager.resource.memory.enforced</name><value>false</value></property>&#' $HADOOP_HOME/etc/hadoop/yarn-site.xml
      yarn --daemon start nodemanager
  - { expect: { role: NodeManager, host: m3, is: registered }, within: 30s }
  - host: m3
    run: job $web1 $web2 $large || grep -o "beyond the 'VIRTUAL' memory limit" /tmp/job | head -1
  - name: a queue that does not exist
    host: m3
    run: job $web1 $web2 -Dmapreduce.job.queuename=etl || grep -o 'to unknown queue.*' /tmp/job | head -1
  - name: capacities that are not 100 together
    host: active
    run: |
      file=$HADOOP_HOME/etc/hadoop/capacity-scheduler.xml
      key() { echo "<property><name>yarn.scheduler.capacity.root.$1</name><value>$2</value></property>"; }
      queues() { { echo '<configuration>'; while [ $# -gt 0 ]; do key $1 $2; shift 2; done; echo '</configuration>'; } >$file; yarn rmadmin -refreshQueues 2>&1 | grep -m 1 '^refreshQueues' || echo refreshed; }
      queues queues default,etl default.capacity 50 etl.capacity 40
  - {
      name: a new queue,
      host: active,
      run: "queues queues default,etl default.capacity 50 etl.capacity 50",
    }
  - {
      name: a running queue is removed,
      host: active,
      run: queues queues default default.capacity 100,
    }
  - name: a running queue gets children
    host: active
    run: queues queues default,etl default.capacity 50 etl.capacity 50 etl.queues a etl.a.capacity 100
  - {
      name: a state that does not exist,
      host: active,
      run: "queues queues default,etl default.capacity 50 etl.capacity 50 etl.state PAUSED",
    }
  - {
      name: a maximum below the capacity,
      host: active,
      run: "queues queues default,etl default.capacity 50 etl.capacity 50 etl.maximum-capacity 20",
    }
