# yaml-language-server: $schema=../../schemas/scenario.json
# An interactive HBase shell session: a table, rows, versions and counters, and the errors for common mistakes.
name: a tour of the HBase shell
cluster: ./cluster.yaml
timeline:
  - { terminal: alice, host: m1, run: hbase shell }
  - {
      terminal: alice,
      type: "create 'menu', {NAME => 'dish', VERSIONS => 3}",
      expect: { contains: Created table menu },
    }
  - { terminal: alice, type: "put 'menu', 'r1', 'dish:name', 'soup'" }
  - { terminal: alice, type: "put 'menu', 'r1', 'dish:name', 'salad'" }
  - terminal: alice
    type: "get 'menu', 'r1', COLUMN => 'dish:name', VERSIONS => 2"
    expect: { contains: [value=salad, value=soup] }
    note: Both versions are there, the newest first.
  - {
      terminal: alice,
      type: "incr 'menu', 'r1', 'dish:sold', 2",
      expect: { contains: COUNTER VALUE = 2 },
    }
  - terminal: alice
    type: drop 'menu'
    expect: { contains: "ERROR: Table menu is enabled. Disable it first." }
  - {
      terminal: alice,
      type: "disable 'menu'; drop 'menu'; exists 'menu'",
      expect: { contains: does not exist },
    }
  - { terminal: alice, type: exit }
