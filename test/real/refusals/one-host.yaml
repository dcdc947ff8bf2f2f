name: a NodeManager checks memory if it is told to, and a DataNode needs a handler
cluster:
  plugins: [hdfs-ha, yarn-ha]
  hosts: { m1: { roles: [NameNode, DataNode, ResourceManager, NodeManager] } }
  conf:
    core-site.xml: { fs.defaultFS: hdfs://m1:9000 }
    hdfs-site.xml: { dfs.replication: 1 }
    yarn-site.xml:
      yarn.resourcemanager.hostname: m1
      yarn.nodemanager.aux-services: mapreduce_shuffle
      yarn.nodemanager.resource.memory.enforced: false
    mapred-site.xml:
      mapreduce.framework.name: yarn
      mapreduce.application.classpath: /root/hadoop-3.3.6/share/hadoop/mapreduce/*,/root/hadoop-3.3.6/share/hadoop/mapreduce/lib/*
      mapreduce.map.maxattempts: 1
      mapreduce.map.memory.mb: 1024
      mapreduce.map.java.opts: -Xmx4g
timeline:
  - host: m1
    run: yarn jar $HADOOP_HOME/share/hadoop/mapreduce/hadoop-mapreduce-client-jobclient-3.3.6-tests.jar sleep -m 1 -r 0 -mt 15000 >/dev/null 2>&1 || echo failed
  - host: m1
    run: grep -h -o -m 1 "beyond the 'VIRTUAL' memory limit" $HADOOP_HOME/logs/*nodemanager*.log || echo nothing
  - host: m1
    run: |
      hdfs --daemon stop datanode 2>/dev/null
      sed -i 's#</configuration>#<property><name>dfs.datanode.handler.count</name><value>0</value></property>&#' $HADOOP_HOME/etc/hadoop/hdfs-site.xml
      timeout 60 hdfs datanode 2>&1 | grep -o -m 1 'LinkedBlockingQueue could not be constructed' || echo nothing
