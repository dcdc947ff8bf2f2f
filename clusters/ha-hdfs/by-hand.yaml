# yaml-language-server: $schema=../../schemas/cluster.json
# The hosts as they are at the end of the textbook's HDFS chapter, ready for you to type in the ZooKeeper chapter:
#   quorate shell clusters/ha-hdfs/by-hand.yaml
# HDFS has run with one NameNode, and is stopped. ZooKeeper is not installed.
name: ha-hdfs, before the chapter
extends: ./cluster.yaml
stages:
  running:
    from: bare
    steps:
      - { write: workers, host: all, from: conf }
      - write: /root/hadoop-3.3.6/etc/hadoop/hadoop-env.sh
        host: all
        append: |
          export HDFS_NAMENODE_USER="root"
          export HDFS_DATANODE_USER="root"
          export HDFS_SECONDARYNAMENODE_USER="root"
      - write: /root/hadoop-3.3.6/etc/hadoop/core-site.xml
        host: all
        content: |
          <configuration>
            <property><name>fs.defaultFS</name><value>hdfs://m1:9000</value></property>
          </configuration>
      - write: /root/hadoop-3.3.6/etc/hadoop/hdfs-site.xml
        host: all
        content: |
          <configuration>
            <property><name>dfs.name.dir</name><value>/root/hdfs/namenode</value></property>
            <property><name>dfs.data.dir</name><value>/root/hdfs/datanode</value></property>
          </configuration>
      - host: m1
        run: |
          hdfs namenode -format
          start-dfs.sh
          sleep 5
          stop-dfs.sh
