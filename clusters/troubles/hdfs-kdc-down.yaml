# yaml-language-server: $schema=../../schemas/scenario.json
name: the KDC is unreachable
exercise:
  message: "Cannot contact any KDC for realm 'LAB' while getting initial credentials"
  task: "The host c1 has a ticket for its own principal, host/c1@LAB."
  hints:
    - "`/etc/krb5.conf` and the files that it includes name the KDC."
    - "`kinit -k` takes the key of the host."
  reason: "The KDC does not run, its host is down, or a firewall closes port 88. Daemons that run go on, but none can start, and new commands fail with `GSS initiate failed`."
  fix: "Start `krb5kdc` on its host, or repair the way to it. Name a second KDC in `krb5.conf`."
  zh:
    task: "主机 c1 拥有自己主体 host/c1@LAB 的票据。"
    hints:
      - "/etc/krb5.conf 及其包含的文件中写有 KDC 的位置。"
      - "kinit -k 使用主机的密钥。"
    reason: "KDC 没有运行、它的主机停机，或者防火墙关闭了 88 端口。正在运行的守护进程不受影响，但无法启动新的守护进程，新命令以 GSS initiate failed 失败。"
    fix: "在 KDC 的主机上启动 krb5kdc，或修复到它的网络。在 krb5.conf 中再写一个 KDC。"
cluster:
  plugins: [kerberos]
  hosts: { kdc: { roles: [KDC] }, c1: {} }
timeline:
  - { fault: kill, process: KDC, host: kdc }
  - as: symptom
    host: c1
    run: kinit -k
    exit: 1
    expect:
      {
        stderr:
          { contains: "Cannot contact any KDC for realm 'LAB' while getting initial credentials" },
      }
  - { as: fix, host: kdc, run: krb5kdc }
  - { host: c1, run: kinit -k }
eventually:
  - goal: "c1 has a ticket for host/c1@LAB"
    zh: "c1 持有 host/c1@LAB 的票据"
    holds: { host: c1, run: "klist", expect: { contains: "Default principal: host/c1@LAB" } }
  - goal: "Other hosts can get tickets too"
    zh: "其他主机也能获得票据"
    holds: { process: KDC, host: kdc, is: running }
