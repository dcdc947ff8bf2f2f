name: no ticket is handed out twice when the leader pauses or loses power
cluster: ./cluster.yaml
start: running
workloads:
  client: { workload: tickets/take, host: m3 }
timeline:
  - { expect: { measure: client.acknowledged, is: at least 10 }, within: 30s }
  - { expect: { measure: client.errors, is: 0 } } # none was refused or left without an answer
  - let: { first: active TicketServer, second: standby TicketServer }

  - name: the second server takes over from one that pauses
    steps:
      - { fault: pause, host: first, process: TicketServer, as: pause }
      - { expect: { role: TicketServer, host: second, is: active }, within: 20s }
      - { wait: 10s }
      - { heal: pause }
      - { expect: { role: TicketServer, host: first, is: standby }, within: 10s }

  - name: the first server takes over again, and goes on from the checkpoint
    steps:
      - { fault: power-off, host: second, as: off }
      - { expect: { role: TicketServer, host: first, is: active }, within: 20s }
      - {
          host: m3,
          run: "curl -s http://${{ first.host }}:7380/status",
          expect: '{"active":true,"last":<int>}',
        }
      - {
          expect: { measure: client.acknowledged-writes, since: off, is: at least 10 },
          within: 30s,
        }
