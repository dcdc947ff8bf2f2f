# yaml-language-server: $schema=../../schemas/scenario.json
name: a container is killed for exceeding the virtual memory limit
exercise:
  message: "beyond the 'VIRTUAL' memory limit"
  task: "A `pi` job has finished. Its program is in /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar."
  hints:
    - "Compare the -Xmx of the ApplicationMaster with yarn.app.mapreduce.am.resource.mb."
  reason: "A container may reserve 2.1 times its memory (yarn.nodemanager.vmem-pmem-ratio). A JVM reserves its heap and more than a gigabyte beside it, used or not. Hadoop 3.3.6 checks this only if yarn.nodemanager.resource.memory.enforced is false."
  fix: "Give the container more memory, or the JVM a smaller heap. Many clusters set yarn.nodemanager.vmem-check-enabled to false."
  zh:
    task: "让一个 pi 作业运行完成。程序在 /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar 中。"
    hints:
      - "比较 ApplicationMaster 的 -Xmx 和 yarn.app.mapreduce.am.resource.mb。"
    reason: "容器最多可以保留其内存 2.1 倍的虚拟内存（yarn.nodemanager.vmem-pmem-ratio）。JVM 除了堆之外还会保留 1 GB 以上，无论是否使用。Hadoop 3.3.6 只在 yarn.nodemanager.resource.memory.enforced 为 false 时才做这项检查。"
    fix: "给容器更多内存，或者减小 JVM 的堆。许多集群把 yarn.nodemanager.vmem-check-enabled 设为 false。"
cluster:
  extends: ../yarn-ha/one-host.yaml
  without: { warning: check/not-modelled, because: the larger containers leave room for a real JVM }
  conf:
    yarn-site.xml: { yarn.nodemanager.resource.memory.enforced: false }
    # Not a task: those of `pi` can end before the real NodeManager has measured them.
    mapred-site.xml: { yarn.app.mapreduce.am.command-opts: -Xmx4g }
timeline:
  - as: symptom
    host: m1
    run: yarn jar /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar pi 1 10
    exit: 1
    expect: { output: { contains: "beyond the 'VIRTUAL' memory limit" } }
  - as: fix
    host: m1
    run: yarn jar /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar pi -D mapreduce.map.memory.mb=2048 -D mapreduce.reduce.memory.mb=2048 -D yarn.app.mapreduce.am.command-opts=-Xmx1g 1 10
eventually:
  - goal: "A `pi` job has succeeded"
    zh: "pi 作业已成功完成"
    holds:
      - { application: QuasiMonteCarlo, is: FINISHED }
      - { event: process/exited, program: YarnChild, code: 0, since: symptom }
      - host: m1
        run: "timeout 60 yarn application -list -appStates FINISHED | grep 'QuasiMonteCarlo.*SUCCEEDED'"
