# yaml-language-server: $schema=../../schemas/scenario.json
name: the balancer fails to start because a killed balancer's lock file is still open
exercise:
  message: "java.io.IOException: Another Balancer is running."
  task: "`hdfs balancer` runs on m1."
  hints:
    - "`hdfs dfs -cat /system/balancer.id` names the host of the balancer that wrote the file."
  reason: "A balancer keeps /system/balancer.id open, so that no second one can run. In the exercise, the first one was killed with `kill -9`. HDFS takes its file for open until the lease is a minute old."
  fix: "Look with `jps` whether a balancer runs on the host that the file names; `hdfs --daemon stop balancer` stops it. If none runs, close the file: `hdfs debug recoverLease -path /system/balancer.id -retries 3`."
  zh:
    task: "让 hdfs balancer 在 m1 上运行。"
    hints:
      - "hdfs dfs -cat /system/balancer.id 显示写入该文件的均衡器在哪台主机上。"
    reason: "均衡器运行时一直打开 /system/balancer.id，使第二个均衡器无法运行。练习中第一个均衡器被 kill -9 终止，在租约满一分钟之前，HDFS 认为它的文件仍然打开。"
    fix: "在文件所写的主机上用 jps 查看是否有均衡器在运行，可以用 hdfs --daemon stop balancer 停止它。如果没有，就关闭该文件：hdfs debug recoverLease -path /system/balancer.id -retries 3。"
cluster:
  extends: ../ha-hdfs/cluster.yaml
  disk: { capacity: 200MB }
  conf:
    hdfs-site.xml:
      dfs.replication: 1
      dfs.datanode.du.reserved: 199600000 # each DataNode has 400 kB
      dfs.blocksize: 16k
      dfs.namenode.fs-limits.min-block-size: 16384
timeline:
  - host: m2
    run: |
      seq 1 40000 | hdfs dfs -put - /numbers
      sleep 3
      hdfs --daemon start balancer
      until hdfs dfs -test -e /system/balancer.id; do sleep 1; done
      kill -9 $(cat /tmp/hadoop-root-balancer.pid)
  - as: symptom
    host: m1
    run: hdfs balancer
    exit: 252
    expect: { stdout: { contains: "java.io.IOException: Another Balancer is running." } }
  - as: fix
    host: m1
    run: |
      hdfs debug recoverLease -path /system/balancer.id -retries 3
      hdfs --daemon start balancer
  - { wait: 60s }
eventually:
  - goal: "A balancer has run to its end"
    zh: "balancer 已运行结束"
    holds:
      - { hdfs: /system/balancer.id, exists: false }
      - any: # 253: it has found no block to move
          - { event: process/exited, host: m1, program: Balancer, code: 0, since: symptom }
          - { event: process/exited, host: m1, program: Balancer, code: 253, since: symptom }
  - keep: "The file /numbers is still there"
    zh: "文件 /numbers 仍然存在"
    holds: { hdfs: /numbers, length: 228894 }
