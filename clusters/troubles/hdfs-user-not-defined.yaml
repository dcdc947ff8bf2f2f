# yaml-language-server: $schema=../../schemas/scenario.json
name: a start script fails because a daemon's user variable is not set
exercise:
  message: |-
    but there is no HDFS_ZKFC_USER defined. Aborting operation.
    Attempting to operate on hdfs zkfc as root
  task: "Both failover controllers run. Use `start-dfs.sh`."
  hints:
    - "The other daemons start. Look for their variables in etc/hadoop/hadoop-env.sh."
  reason: "As root, the start scripts of Hadoop 3 start a daemon only if hadoop-env.sh names its user. They read this file in etc/hadoop; one in sbin has no effect."
  fix: "Add `export HDFS_ZKFC_USER=root` to etc/hadoop/hadoop-env.sh, and the same for each other variable that the errors name. Then run start-dfs.sh again."
  zh:
    task: "用 start-dfs.sh 让两个故障转移控制器都运行起来。"
    hints:
      - "其他守护进程能启动。在 etc/hadoop/hadoop-env.sh 中找它们的变量。"
    reason: "以 root 身份执行时，Hadoop 3 的启动脚本要求 hadoop-env.sh 说明每个守护进程的用户。脚本读取的是 etc/hadoop 下的这个文件，sbin 下的同名文件不起作用。"
    fix: "在 etc/hadoop/hadoop-env.sh 中加入 export HDFS_ZKFC_USER=root，错误消息提到的其他变量也同样加入，再执行 start-dfs.sh。"
cluster:
  extends: ../ha-hdfs/cluster.yaml
  without: { warning: hadoop-common/daemon-user, because: that is what happens here }
  conf:
    hadoop-env.sh: |
      export HDFS_NAMENODE_USER="root"
      export HDFS_DATANODE_USER="root"
      export HDFS_JOURNALNODE_USER="root"
start: formatted
timeline:
  - { host: all, run: zkServer.sh start }
  - as: symptom
    host: m1
    run: start-dfs.sh
    exit: 1
    expect: { output: { contains: but there is no HDFS_ZKFC_USER defined. Aborting operation. } }
  - as: fix
    host: m1
    run: |
      echo 'export HDFS_ZKFC_USER=root' >> /root/hadoop-3.3.6/etc/hadoop/hadoop-env.sh
      start-dfs.sh
  - { wait: 5s }
eventually:
  - goal: "Both failover controllers run"
    zh: "两个故障转移控制器都在运行"
    holds: { count: DFSZKFailoverController, is: 2 }
  - goal: "`start-dfs.sh` also works in a new terminal"
    zh: "start-dfs.sh 在新的终端里也能正常运行"
    holds: { host: m1, run: "! start-dfs.sh 2>&1 | grep _USER.defined" }
