# yaml-language-server: $schema=../../schemas/scenario.json
# Container logs are stored on each node's local disks. With yarn.log-aggregation-enable, the nodes
# copy them to HDFS when the application finishes, so `yarn logs` finds them even if a node is gone.
name: aggregated logs stay available after a job's node is lost
cluster:
  extends: ./one-host.yaml
  conf: { yarn-site.xml: { yarn.log-aggregation-enable: true } }
timeline:
  - host: m1
    run: |
      yarn jar hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar pi 2 10
      yarn application -list -appStates FINISHED | grep -o '^application_[0-9_]*' > app.txt
  - { host: m1, run: hdfs dfs -ls -R /tmp/logs, expect: { stdout: { contains: m1_ } }, within: 10s }
  - { fault: kill, process: NodeManager }
  - host: m1
    run: |
      yarn logs -applicationId $(cat app.txt) -show_container_log_info
      yarn logs -applicationId $(cat app.txt) -log_files syslog
    expect:
      stdout: { contains: ["LogAggregationType: AGGREGATED", "End of LogType:syslog"] }
