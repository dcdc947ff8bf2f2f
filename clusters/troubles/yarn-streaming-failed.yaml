# yaml-language-server: $schema=../../schemas/scenario.json
name: a streaming job fails because `grep` finds no match in one input split
exercise:
  message: "PipeMapRed.waitOutputThreads(): subprocess failed with code 1"
  task: "A streaming job has written the lines of /hosts with `m1` to the directory /found."
  hints:
    - "`grep m1 /etc/passwd; echo $?` shows what `grep` returns if it finds nothing."
  reason: "A mapper or reducer must exit with status 0. `grep` exits with 1 if it finds nothing, and each part of the file has a mapper of its own. Other usual reasons are a mistake in a script, and a language that is missing on the nodes (code 127). `yarn logs` shows what the command printed."
  fix: "Let the command succeed, as `-mapper 'awk /WORD/'` does in place of `grep`. Or add `-D stream.non.zero.exit.is.failure=false` as the first option."
  zh:
    task: "用 streaming 作业把 /hosts 中含有 m1 的行写入目录 /found。"
    hints:
      - "grep m1 /etc/passwd; echo $? 显示 grep 没有找到内容时返回什么。"
    reason: "mapper 和 reducer 必须以退出码 0 结束。grep 没有找到内容时返回 1，而文件的每个分片都有自己的 mapper。其他常见原因是脚本中的错误，或者节点上没有安装所用的语言（退出码 127）。yarn logs 显示命令的输出。"
    fix: "让命令成功返回，例如用 -mapper 'awk /WORD/' 代替 grep。或者把 -D stream.non.zero.exit.is.failure=false 作为第一个选项。"
cluster: ../yarn-ha/one-host.yaml
timeline:
  - { host: m1, run: hdfs dfs -put /etc/hosts /hosts }
  - as: symptom
    host: m1
    run: mapred streaming -input /hosts -output /lines -mapper 'grep m1' -numReduceTasks 0
    exit: 1
    expect:
      output: { contains: "PipeMapRed.waitOutputThreads(): subprocess failed with code 1" }
  - as: fix
    host: m1
    run: mapred streaming -input /hosts -output /found -mapper 'awk /m1/' -numReduceTasks 0
eventually:
  - goal: "A job has written /found"
    zh: "有作业写入了 /found"
    holds:
      - { hdfs: /found/_SUCCESS }
      - { event: process/exited, program: YarnChild, code: 0, since: symptom }
  - goal: "It has the lines with `m1`, and no others"
    zh: "其中只有包含 m1 的行"
    holds:
      - { host: m1, run: "timeout 30 hdfs dfs -cat '/found/part-*'", expect: { contains: "m1" } }
      - { host: m1, run: "! hdfs dfs -cat '/found/part-*' | grep -v m1" }
