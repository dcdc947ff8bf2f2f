# yaml-language-server: $schema=../../schemas/scenario.json
name: a host rejects the ssh key that the start scripts use
exercise:
  message: "Permission denied (publickey,password)."
  task: "`ssh m3 hostname` on m1 writes its answer into /tmp/answer without a password."
  hints:
    - "Look at /var/log/auth.log and `ls -la ~/.ssh` on m3."
  reason: "The start scripts log in with a key, and ask for no password. The public key is not in ~/.ssh/authorized_keys on that host. Or others may write to that file, to ~/.ssh or to the home directory, and so sshd ignores it. The scripts also log in to their own host."
  fix: "Run `ssh-copy-id HOST` for each host, as the user of the daemons. On the host: `chmod go-w ~ ~/.ssh ~/.ssh/authorized_keys`."
  zh:
    task: "让 m1 上的 ssh m3 hostname 不用密码就把回答写入 /tmp/answer。"
    hints:
      - "查看 m3 上的 /var/log/auth.log 和 ls -la ~/.ssh。"
    reason: "启动脚本用密钥登录，不会询问密码。对方主机的 ~/.ssh/authorized_keys 中没有这个公钥。或者其他用户可以写该文件、~/.ssh 或主目录，于是 sshd 忽略它。脚本也会登录本机。"
    fix: "以守护进程的用户对每台主机运行 ssh-copy-id HOST。在对方主机上运行 chmod go-w ~ ~/.ssh ~/.ssh/authorized_keys。"
cluster: { plugins: [linux], hosts: [m1, m3] }
timeline:
  - { host: m3, run: chmod -R 777 ~/.ssh }
  - as: symptom
    host: m1
    run: ssh -o BatchMode=yes m3 hostname > /tmp/answer
    exit: 255
    expect: { output: { contains: "Permission denied (publickey,password)." } }
  - { as: fix, host: m3, run: chmod -R go-rwx ~/.ssh }
  - { host: m1, run: ssh -o BatchMode=yes m3 hostname > /tmp/answer }
eventually:
  - goal: "m1 logs in at m3 without a password"
    zh: "m1 可以免密登录 m3"
    holds: { host: m1, run: "ssh -o BatchMode=yes m3 hostname", expect: { contains: "m3" } }
  - goal: "/tmp/answer has the answer"
    zh: "/tmp/answer 中有应答"
    holds: { file: /tmp/answer, host: m1, contains: m3 }
  - keep: "sshd on m3 still checks who may change the keys"
    zh: "m3 上的 sshd 仍然检查谁可以修改密钥"
    holds: { host: m3, run: "! grep -i '^ *StrictModes *no' /etc/ssh/sshd_config" }
