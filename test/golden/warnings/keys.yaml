plugins: [hadoop-common]
hosts: [m1]
conf:
  core-site.xml:
    fs.default.name: hdfs://a              # an old name
    io.compression.codecs: none            # known, and without effect
    ha.zokeper.quorum: m1:2181            # known to nobody
  hdfs-site.xml:
    - |
      <?xml version="1.0"?>
      <configuration>
        <property>
          <name>dfs.replication</name>
          <value>2</value>
          <final>true</final>
        </property>
        <property name="dfs.data.dir" value="/data"/>
      </configuration>
    - { dfs.replication: 3 }               # too late
