# yaml-language-server: $schema=../../schemas/scenario.json
name: a job runs locally and never appears in YARN
exercise:
  message: "Running job: job_local"
  task: "A `wordcount` job has run on YARN: `yarn application -list -appStates FINISHED` shows it."
  hints:
    - "The name of the job begins with `job_local`. Look at mapred-site.xml."
  reason: "mapred-site.xml does not set mapreduce.framework.name. Its default is `local`: the client runs the whole job in its own process. So the ResourceManager never hears of it, and one host does all the work."
  fix: "Set mapreduce.framework.name to yarn in the mapred-site.xml of the client, and submit the job again. A program that you start without `yarn jar` needs this file in its class path."
  zh:
    task: "让 wordcount 作业在 YARN 上运行，使 yarn application -list -appStates FINISHED 能显示它。"
    hints:
      - "作业名以 job_local 开头。看看 mapred-site.xml。"
    reason: "mapred-site.xml 没有设置 mapreduce.framework.name。默认值是 local：客户端在自己的进程中运行整个作业。所以 ResourceManager 不知道它，所有工作都由一台主机完成。"
    fix: "在客户端的 mapred-site.xml 中把 mapreduce.framework.name 设为 yarn，然后重新提交作业。不用 yarn jar 启动的程序，类路径中需要有这个文件。"
cluster:
  extends: ../yarn-ha/one-host.yaml
  conf: { mapred-site.xml: { mapreduce.framework.name: local } }
let: { jar: /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar }
timeline:
  - { host: m1, run: hdfs dfs -put /etc/hosts /input }
  - as: symptom
    host: m1
    run: "yarn jar ${{ jar }} wordcount /input /counts"
    expect: { output: { contains: "Running job: job_local" } }
  - as: fix
    host: m1
    run: |
      sed -i 's/<value>local</<value>yarn</' /root/hadoop-3.3.6/etc/hadoop/mapred-site.xml
      yarn jar ${{ jar }} wordcount /input /output
eventually:
  - goal: "The job has succeeded on YARN"
    zh: "作业已在 YARN 上成功完成"
    holds:
      - { application: word count, is: FINISHED }
      - host: m1
        run: "timeout 60 yarn application -list -appStates FINISHED | grep 'word count.*SUCCEEDED'"
