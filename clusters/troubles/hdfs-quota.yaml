# yaml-language-server: $schema=../../schemas/scenario.json
name: a small file exceeds a space quota
exercise:
  message: "The DiskSpace quota of /reports is exceeded"
  task: "/etc/hosts of m1 is stored in HDFS as /reports/hosts."
  hints:
    - "`hdfs dfs -count -q -h /reports` shows the quota, and what is left of it."
  reason: "A block counts with its full size while it is written, and once for each replica. By default that is 3 × 128 MB, even for a file of a few bytes."
  fix: "Raise the quota to at least one block for each replica: `hdfs dfsadmin -setSpaceQuota 1g DIRECTORY`. If the directory is really full, delete files."
  zh:
    task: "把 m1 的 /etc/hosts 存入 HDFS，路径为 /reports/hosts。"
    hints:
      - "hdfs dfs -count -q -h /reports 显示配额和剩余部分。"
    reason: "正在写入的数据块按整块大小计算，而且每个副本都计算一次：默认是 3 × 128 MB，哪怕文件只有几个字节。"
    fix: "把配额调到每个副本至少一个数据块：hdfs dfsadmin -setSpaceQuota 1g DIRECTORY。如果目录确实满了，就删除文件。"
cluster: ../ha-hdfs/cluster.yaml
timeline:
  - host: m1
    run: |
      hdfs dfs -mkdir /reports
      echo order 4711 | hdfs dfs -put - /reports/orders
      hdfs dfsadmin -setSpaceQuota 300m /reports
  - as: symptom
    host: m1
    run: hdfs dfs -put /etc/hosts /reports/hosts
    exit: 1
    expect: { output: { contains: "The DiskSpace quota of /reports is exceeded" } }
  - as: fix
    host: m1
    run: hdfs dfsadmin -setSpaceQuota 1g /reports && hdfs dfs -put /etc/hosts /reports/hosts
eventually:
  - goal: "/reports/hosts has the content of /etc/hosts"
    zh: "/reports/hosts 的内容与 /etc/hosts 相同"
    holds:
      - { hdfs: /reports/hosts, length: at least 1 }
      - { host: m1, run: timeout 30 hdfs dfs -cat /reports/hosts | diff - /etc/hosts }
  - keep: "The file /reports/orders is still there"
    zh: "文件 /reports/orders 仍然存在"
    holds:
      - { hdfs: /reports/orders, length: 11 }
      - { host: m1, run: timeout 30 hdfs dfs -cat /reports/orders, expect: order 4711 }
