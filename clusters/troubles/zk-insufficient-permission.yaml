# yaml-language-server: $schema=../../schemas/scenario.json
name: a write to a protected znode is rejected
exercise:
  message: "Insufficient permission : /salary"
  task: "The znode /salary has the value 2000. It belongs to the user alice, whose password is secret."
  hints:
    - "`getAcl /salary` shows who may do what."
  reason: "The access list of the znode allows only certain identities. A session has none until it authenticates."
  fix: "Type `addauth digest USER:PASSWORD` in zkCli.sh, and then the command. In the exercise, that is `alice:secret`."
  zh:
    task: "把 /salary 节点的值改为 2000。它属于用户 alice，密码是 secret。"
    hints:
      - "getAcl /salary 显示谁有权限。"
    reason: "节点的访问控制列表只允许某些身份。会话在认证之前没有任何身份。"
    fix: "在 zkCli.sh 中先输入 addauth digest USER:PASSWORD，再输入命令。练习中是 alice:secret。"
cluster: ../zk-ensemble/cluster.yaml
timeline:
  - host: m1
    run: "printf 'addauth digest alice:secret\\ncreate /salary 1000 auth::cdrwa\\n' | zkCli.sh"
  - as: symptom
    host: m1
    run: zkCli.sh set /salary 2000
    exit: any
    expect: { output: { contains: "Insufficient permission : /salary" } }
  - as: fix
    host: m1
    run: "printf 'addauth digest alice:secret\\nset /salary 2000\\n' | zkCli.sh"
eventually:
  - goal: "/salary has the value 2000"
    zh: "/salary 的值为 2000"
    holds: { znode: /salary, is: 2000 }
  - keep: "Others still cannot read it"
    zh: "其他人仍然不能读取它"
    holds: { host: m1, run: 'zkCli.sh get /salary 2>&1 | grep "Insufficient permission"' }
