<?xml version="1.0"?>
<configuration>
  <property>
    <name>hbase.cluster.distributed</name>
    <value>true</value>
  </property>
  <property>
    <name>hbase.rootdir</name>
    <value>hdfs://main/hbase</value>
  </property>
  <property>
    <name>hbase.zookeeper.quorum</name>
    <value>m1,m2,m3,m4,m5</value>
  </property>
  <property>
    <name>zookeeper.session.timeout</name>
    <value>30000</value>
  </property>
  <!-- A WAL avoids each failed DataNode for six hours. With three of them, it could be left with one replica -->
  <property>
    <name>hbase.regionserver.async.wal.max.exclude.datanode.count</name>
    <value>1</value>
  </property>
</configuration>
