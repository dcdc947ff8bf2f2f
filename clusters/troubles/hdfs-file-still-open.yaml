# yaml-language-server: $schema=../../schemas/scenario.json
name: an append fails because a killed client still holds the lease
exercise:
  message: "because this file lease is currently owned by"
  task: "The line `second` is appended to /orders.log."
  hints:
    - "`hdfs fsck / -openforwrite` lists files that somebody writes."
  reason: "Only one program at a time can write a file. Another one still writes, or it was killed. Then its lease counts for another minute, or for 20 minutes if nobody asks for the file."
  fix: "Make sure that the program has ended. Then close its file: `hdfs debug recoverLease -path FILE -retries 3`."
  zh:
    task: "把 second 这一行追加到 /orders.log。"
    hints:
      - "hdfs fsck / -openforwrite 列出正在被写入的文件。"
    reason: "同一时间只有一个程序可以写一个文件。另一个程序还在写入，或者被强行终止了。被终止的程序，租约还会保留一分钟；如果没有人请求该文件，则是 20 分钟。"
    fix: "确认该程序已经结束，再关闭它的文件：hdfs debug recoverLease -path FILE -retries 3。"
cluster: ../ha-hdfs/cluster.yaml
timeline:
  - host: m3
    run: |
      echo old | hdfs dfs -put - /orders.log
      (echo first; sleep 1000) | hdfs dfs -appendToFile - /orders.log &
      sleep 5
      pkill -9 -f FsShell
  - as: symptom
    host: m1
    run: echo second | hdfs dfs -appendToFile - /orders.log
    exit: 1
    expect: { output: { contains: because this file lease is currently owned by } }
  - as: fix
    host: m1
    run: |
      hdfs debug recoverLease -path /orders.log -retries 5
      echo second | hdfs dfs -appendToFile - /orders.log
    within: 90s
eventually:
  - goal: "The last line of /orders.log is `second`"
    zh: "/orders.log 的最后一行是 second"
    holds:
      - { hdfs: /orders.log, length: at least 11 }
      - host: m1
        run: timeout 30 hdfs dfs -cat /orders.log | tail -n 1
        expect: { contains: second }
  - keep: "Its first line is still there"
    zh: "它的第一行仍然存在"
    holds: { host: m1, run: "timeout 30 hdfs dfs -cat /orders.log", expect: { contains: "old" } }
