# yaml-language-server: $schema=../../schemas/scenario.json
name: with two ResourceManagers, every job fails unless their web addresses are set
exercise:
  message: "MRClientService.getHttpPort"
  task: "A `pi` job has finished. Its program is in /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar."
  hints:
    - "The log of the ApplicationMaster is `syslog` in logs/userlogs on its node."
  reason: "With high availability, an ApplicationMaster needs yarn.resourcemanager.webapp.address for each id. It does not derive it from the host name, and ends with a NullPointerException. The client sees only exit status 1."
  fix: "Set yarn.resourcemanager.webapp.address.rm1 and .rm2 in yarn-site.xml on all hosts."
  zh:
    task: "让一个 pi 作业运行完成。程序在 /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar 中。"
    hints:
      - "ApplicationMaster 的日志是它所在节点 logs/userlogs 下的 syslog。"
    reason: "启用高可用时，ApplicationMaster 需要每个 id 的 yarn.resourcemanager.webapp.address。它不会从主机名推出这个地址，而是以 NullPointerException 结束，客户端只能看到退出码 1。"
    fix: "在所有主机的 yarn-site.xml 中设置 yarn.resourcemanager.webapp.address.rm1 和 .rm2。"
cluster: ../yarn-ha/cluster.yaml
timeline:
  - host: all
    run: "sed -i 's/webapp.address/webapp-address/' /root/hadoop-3.3.6/etc/hadoop/yarn-site.xml"
  - as: symptom
    host: m3
    run: yarn jar /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar pi 1 10
    exit: 1
  - host: m3
    run: |
      for host in m1 m2 m3; do ssh $host 'cat /root/hadoop-3.3.6/logs/userlogs/*/*/syslog'; done 2>&1 |
        grep -o MRClientService.getHttpPort | uniq
    expect: MRClientService.getHttpPort
  - as: fix
    host: all
    run: sed -i 's/webapp-address/webapp.address/' /root/hadoop-3.3.6/etc/hadoop/yarn-site.xml
  - host: m3
    run: yarn jar /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar pi 1 10
eventually:
  - goal: "A `pi` job has succeeded"
    zh: "pi 作业已成功完成"
    holds:
      - { application: QuasiMonteCarlo, is: FINISHED }
      - host: m1
        run: "timeout 60 yarn application -list -appStates FINISHED | grep 'QuasiMonteCarlo.*SUCCEEDED'"
