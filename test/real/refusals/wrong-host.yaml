name: the tools of a NameNode refuse a host without one
cluster: ../damages/clusters/hdfs.yaml
start: configured
timeline:
  - { host: third, run: "hdfs zkfc 2>&1 | grep -o -m 1 'Could not get the namenode ID.*'" }
  - host: third
    run: hdfs namenode -bootstrapStandby 2>&1 | grep -o -m 1 'Could not determine own NN ID.*'
