# After NameNode.transitionToActive and monitorHealth, which need the superuser.
name: a cluster starts if its files name a user only for the NameNodes
matrix: { failover: [manual, automatic] }
cluster:
  extends: ./${{ matrix.failover }}-failover.yaml
  conf:
    hadoop-env.sh: |
      export JAVA_HOME=/usr/lib/jvm/java-8-openjdk-amd64
      export HDFS_NAMENODE_USER=hdfs
  without: { warning: check/not-modelled, because: the files do not say who runs the controllers }
timeline:
  - { host: c1, run: HADOOP_USER_NAME=hdfs hdfs dfs -mkdir /a }
