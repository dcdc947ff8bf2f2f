# yaml-language-server: $schema=../../schemas/scenario.json
name: a server rejects too many connections from one address
exercise:
  message: "Too many connections from /192.168.0.5 - max is 1"
  task: "The znode /orders exists. Create it from c1, where another client must stay connected."
  hints:
    - "Read the log of the server on m1."
  reason: "maxClientCnxns in zoo.cfg limits the connections from one address; the default is 60. Programs that open a connection for each request reach it."
  fix: "Close connections that are not needed, or raise maxClientCnxns and restart the server. Another server has a limit of its own."
  zh:
    task: "从 c1 创建 /orders 节点。c1 上的另一个客户端必须保持连接。"
    hints:
      - "阅读 m1 上 server 的日志。"
    reason: "zoo.cfg 中的 maxClientCnxns 限制来自同一地址的连接数，默认是 60。每个请求都新建连接的程序会达到这个上限。"
    fix: "关闭不需要的连接，或者调高 maxClientCnxns 并重启服务器。每个服务器各有自己的上限。"
cluster:
  extends: ../zk-ensemble/cluster.yaml
  hosts: { c1: { ip: 192.168.0.5 } }
  conf: { zoo.cfg: { maxClientCnxns: 1 } }
timeline:
  - { terminal: other, host: c1, run: "zkCli.sh -server m1:2181" }
  - { as: symptom, host: c1, run: "zkCli.sh -server m1:2181 create /orders", exit: 1 }
  - {
      expect:
        {
          log: QuorumPeerMain,
          host: m1,
          contains: Too many connections from /192.168.0.5 - max is 1,
        },
    }
  - { as: fix, host: c1, run: "zkCli.sh -server m2:2181 create /orders" }
  - { wait: 5s }
eventually:
  - goal: "/orders exists, and a second client on c1 has connected"
    zh: "/orders 存在，并且 c1 上的第二个客户端连接成功过"
    holds:
      - { znode: /orders, exists: true }
      - { event: zookeeper/session-held, host: c1, since: symptom }
  - keep: "The other client on c1 still runs"
    zh: "c1 上的另一个客户端仍在运行"
    holds: { host: c1, run: "ss -tn", expect: { contains: ":2181" } }
