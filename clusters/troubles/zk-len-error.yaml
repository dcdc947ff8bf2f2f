# yaml-language-server: $schema=../../schemas/scenario.json
name: a non-ZooKeeper client connects to the client port
exercise:
  message: "advertised length of 1195725856 is either a malformed message or too large to process"
  task: "The health check on m2 uses the right port: `curl` writes what the admin server of m1 answers to `ruok` into /tmp/health."
  hints:
    - "1195725856 is the text `GET ` read as a number: somebody sent an HTTP request."
  reason: "The port 2181 expects ZooKeeper's own protocol, which begins with the length of a message. A browser, a load balancer or a port scanner sends other text. The server closes the connection, and no other client notices."
  fix: "Find the program by the address in the log. Let it ask the admin server: `curl http://HOST:8080/commands/ruok`. If the length is that of a real znode, raise jute.maxbuffer on all servers and clients."
  zh:
    task: "让 m2 上的健康检查使用正确的端口：用 curl 把 m1 的管理服务器对 ruok 的回答写入 /tmp/health。"
    hints:
      - "1195725856 是文本 GET 加空格被当作数字的结果：有程序发送了 HTTP 请求。"
    reason: "端口 2181 使用 ZooKeeper 自己的协议，消息以长度开头。浏览器、负载均衡器或端口扫描器发送的是别的内容。服务器会关闭这个连接，其他客户端不受影响。"
    fix: "根据日志中的地址找到该程序，让它访问管理服务器：curl http://HOST:8080/commands/ruok。如果这个长度确实来自很大的节点，就在所有服务器和客户端上调高 jute.maxbuffer。"
cluster: ../zk-ensemble/cluster.yaml
timeline:
  - { host: m2, run: "curl -s -o /tmp/health http://m1:2181/", exit: 52 }
  - expect:
      log: QuorumPeerMain
      host: m1
      contains: advertised length of 1195725856 is either a malformed message or too large to process
  - as: symptom
    host: m1
    run: 'grep -hE "WARN|ERROR|FATAL" /root/zookeeper-3.8.4/logs/*.out | tail -n 1'
  - { as: fix, host: m2, run: "curl -s -o /tmp/health http://m1:8080/commands/ruok" }
eventually:
  - goal: "/tmp/health has the answer to `ruok`"
    zh: "/tmp/health 中是对 ruok 的回答"
    holds:
      - { file: /tmp/health, host: m2, contains: '"command" : "ruok"' }
      - { event: process/exited, program: curl, code: 0, since: symptom }
