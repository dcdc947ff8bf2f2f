# yaml-language-server: $schema=./schemas/scenario.json
name: orders are accepted until the stock runs out
cluster:
  plugins: [./orders.ts]
  hosts: { shop: { roles: OrderDesk }, m1: {} }
  conf: { orders.yaml: [./orders.yaml, { stock: { table: { pieces: 2 } } }] } # one value is changed here
start: running
timeline:
  - { host: m1, run: echo lamp 5 | nc -N shop 7000, expect: taken }
  - { host: m1, run: echo lamp 1 | nc -N shop 7000, expect: refused }
  - { host: m1, run: echo table 2 | nc -N shop 7000, expect: taken }
