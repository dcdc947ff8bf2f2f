# yaml-language-server: $schema=../../schemas/scenario.json
name: a job is stuck in ACCEPTED because no NodeManager is registered
exercise:
  message: "Application is added to the scheduler and is not yet activated. Skipping AM assignment as cluster resource is empty."
  task: "The `wordcount` job, which stays in the state ACCEPTED, runs to its end."
  hints:
    - "`yarn node -list` shows where containers can run."
  reason: "The ResourceManager has no node on which it could start the ApplicationMaster: no NodeManager runs, or none reaches the ResourceManager."
  fix: "`yarn node -list` shows the registered NodeManagers. Read the log of one that is missing, and start it with `yarn --daemon start nodemanager`."
  zh:
    task: "wordcount 作业一直停留在 ACCEPTED 状态。让它运行完成。"
    hints:
      - "yarn node -list 显示容器可以在哪里运行。"
    reason: "ResourceManager 没有可以启动 ApplicationMaster 的节点：没有运行中的 NodeManager，或者它们连不上 ResourceManager。"
    fix: "yarn node -list 显示已注册的 NodeManager。阅读缺少的 NodeManager 的日志，再用 yarn --daemon start nodemanager 启动它。"
cluster: ../yarn-ha/one-host.yaml
timeline:
  - host: m1
    run: |
      yarn --daemon stop nodemanager
      hdfs dfs -put /etc/hosts /input
      yarn jar /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar wordcount /input /output > /tmp/job.txt 2>&1 &
  - { expect: { application: word count, is: ACCEPTED }, within: 10s }
  - as: symptom
    host: m1
    run: yarn application -status $(yarn application -list | grep -o 'application_[0-9_]*')
    expect:
      output:
        contains:
          - Application is added to the scheduler and is not yet activated. Skipping AM assignment as cluster resource is empty.
          - Queue Resource Limit for AM = <memory:0, vCores:0>
  - { as: fix, host: m1, run: yarn --daemon start nodemanager }
  - { wait: 30s }
eventually:
  - goal: "The job has succeeded on YARN"
    zh: "作业已在 YARN 上成功完成"
    holds:
      - { application: word count, is: FINISHED }
      - host: m1
        run: "timeout 60 yarn application -list -appStates FINISHED | grep 'word count.*SUCCEEDED'"
  - goal: "HDFS has the counted words"
    zh: "HDFS 中有单词计数的结果"
    holds:
      - host: m1
        run: "timeout 30 hdfs dfs -cat $(hdfs dfs -find / -name part-r-00000)"
        expect: { contains: "localhost\t" }
