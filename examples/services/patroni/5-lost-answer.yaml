# PATCH writes with the version that it has read. PUT writes without one, so Patroni's retry is applied too.
name: a write whose response is lost is applied once
matrix: { twin: [{ name: none, method: PATCH }, { name: unconditional-write, method: PUT }] }
cluster: ./cluster.yaml
let: { old: primary Patroni }
always: { znode: /service/demo/leader, owner: old }
timeline:
  # Patroni treats version 0 as any version, so the first PATCH is unconditional too.
  - host: c1
    run: >-
      curl -fsS -X PATCH -d '{"loop_wait": 3}' ${{ old.host }}:8008/config
  - { fault: lose-answer, process: primary Patroni, method: setData, path: /service/demo/config }
  - host: c1
    run: >-
      curl -sS -X ${{ matrix.twin.method }} -d '{"ttl": 20, "loop_wait": 2, "retry_timeout": 5}' ${{ old.host }}:8008/config
  - { name: once, expect: { znode: /service/demo/config, dataVersion: 2 }, for: 3s }
  - { expect: { role: Patroni, host: old, is: primary } }
fails: { by: once, when: { twin: unconditional-write } }
