# yaml-language-server: $schema=../../schemas/scenario.json
# Three servers on one host, each with its own configuration file, data directory and ports. This is
# for learning, because all servers fail with the host.
name: three servers on one host elect a new leader
cluster:
  plugins: [zookeeper]
  hosts:
    m1: { ip: 192.168.0.2 }
start: configured
timeline:
  - each: { n: [1, 2, 3] }
    steps:
      - write: /root/zookeeper-3.8.4/conf/zoo${{ n }}.cfg
        host: m1
        content: |
          tickTime=2000
          initLimit=10
          syncLimit=5
          dataDir=/var/zookeeper/${{ n }}
          clientPort=218${{ n }}
          admin.enableServer=false
          server.1=m1:2881:3881
          server.2=m1:2882:3882
          server.3=m1:2883:3883
      - { host: m1, run: "mkdir -p /var/zookeeper/${{ n }}" }
      - { host: m1, run: "echo ${{ n }} > /var/zookeeper/${{ n }}/myid" }
      - host: m1
        run: ZOO_LOG_DIR=/var/log/zookeeper/${{ n }} zkServer.sh start zoo${{ n }}.cfg
        note: without a log directory of their own, the servers overwrite each other's log
  - expect: { count: leader of zookeeper, is: 1 }
    within: 30s
  - host: m1
    run: zkServer.sh status zoo2.cfg
    expect: { output: { contains: "Mode: leader" } }
    note: two were enough to elect it, before the third had started
  - { host: m1, run: "zkCli.sh -server m1:2181 create /orders 1" }
  - { fault: kill, process: leader of zookeeper }
  - expect: { count: leader of zookeeper, is: 1 }
    within: 30s
  - host: m1
    run: zkCli.sh -server m1:2181 get /orders
    expect: { output: { contains: "1" } }
