# yaml-language-server: $schema=../../../schemas/steps.json
# Starts a host's daemons after a power loss, in the right order.
name: the daemons are started again
params:
  host: { type: selector }
steps:
  - host: ${{ params.host }}
    run: |
      zkServer.sh start
      hdfs --daemon start journalnode
      hdfs --daemon start datanode
      hdfs --daemon start namenode
      hdfs --daemon start zkfc
