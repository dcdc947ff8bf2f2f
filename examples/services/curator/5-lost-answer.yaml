name: a write whose response is lost is applied once
matrix: { twin: [none, retries-blindly] }
cluster: { extends: ./cluster.yaml, programs: { Latch: { env: { BUG: "${{ matrix.twin }}" } } } }
timeline:
  - { let: { old: primary Latch } }
  - { fault: lose-answer, process: primary Latch, method: multi, path: /service/counter }
  - { host: c1, run: "curl -sS -X POST ${{ old.host }}:8080/" }
  - { name: once, expect: { znode: /service/counter, is: 1 }, for: 1s }
  - { expect: { role: Latch, host: old, is: primary }, within: 10s }
fails: { by: once, when: { twin: retries-blindly } }
