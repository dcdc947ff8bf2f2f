# yaml-language-server: $schema=../../schemas/scenario.json
name: a user lacks permission to write to HDFS
exercise:
  message: 'Permission denied: user=alice, access=WRITE, inode="/":root:supergroup:drwxr-xr-x'
  task: "The user alice has stored /etc/hosts in HDFS, in her home directory."
  hints:
    - "`HADOOP_USER_NAME=alice` before a command runs it as alice."
    - "The home directory of alice is /user/alice. Only a superuser can create it."
  reason: "HDFS takes the name of the user who runs the client. Only the user who started the NameNode, and members of the group supergroup, may write everywhere."
  fix: "Create the home directory as the superuser, and give it to the user with `hdfs dfs -chown`."
  zh:
    task: "用户 alice 已把 /etc/hosts 存入 HDFS 中她的主目录。"
    hints:
      - "在命令前加 HADOOP_USER_NAME=alice，就以 alice 的身份运行。"
      - "alice 的主目录是 /user/alice，只有超级用户能创建它。"
    reason: "HDFS 使用运行客户端的用户名。只有启动 NameNode 的用户和 supergroup 组的成员可以写任何目录。"
    fix: "以超级用户的身份创建主目录，再用 hdfs dfs -chown 把它交给该用户。"
cluster: ../ha-hdfs/cluster.yaml
timeline:
  - { host: m1, run: echo order 4711 | hdfs dfs -put - /orders }
  - as: symptom
    host: m1
    run: HADOOP_USER_NAME=alice hdfs dfs -put /etc/hosts /
    exit: 1
    expect:
      output:
        contains: 'Permission denied: user=alice, access=WRITE, inode="/":root:supergroup:drwxr-xr-x'
  - as: fix
    host: m1
    run: |
      hdfs dfs -mkdir -p /user/alice
      hdfs dfs -chown alice /user/alice
      HADOOP_USER_NAME=alice hdfs dfs -put /etc/hosts
eventually:
  - goal: "/user/alice/hosts is in HDFS, and belongs to alice"
    zh: "HDFS 中有 /user/alice/hosts，属于 alice"
    holds:
      - { hdfs: /user/alice/hosts, owner: alice, length: at least 1 }
      - { host: m1, run: HADOOP_USER_NAME=alice timeout 30 hdfs dfs -touchz /user/alice/checked }
  - keep: "Others still cannot write into /"
    zh: "其他用户仍然不能写入 /"
    holds:
      - { hdfs: /, owner: root, permission: rwxr-xr-x }
      - { host: m1, run: "! HADOOP_USER_NAME=bert timeout 30 hdfs dfs -mkdir /checked" }
  - keep: "The file /orders can still be read"
    zh: "文件 /orders 仍然可以读取"
    holds:
      - { hdfs: /orders, length: 11 }
      - { host: m1, run: timeout 30 hdfs dfs -cat /orders, expect: { contains: order 4711 } }
