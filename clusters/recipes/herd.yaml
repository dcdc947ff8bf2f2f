# yaml-language-server: $schema=../../schemas/scenario.json
name: the herd effect of releasing a lock that 50 clients are waiting for
note: |
  The naive lock wakes all waiters, although only one can acquire it. With a queue, each watches its
  predecessor. `messages-per-release` counts the messages between ZooKeeper and its clients.
cluster:
  extends: ../zk-ensemble/cluster.yaml
  plugins: [recipes]
  hosts: { c1: { roles: lock-user } }
  conf: { recipes.properties: { clients: 50, every: 100ms, lock: "${{ matrix.lock.name }}" } }
matrix:
  lock: [{ name: naive, messages: 200..400 }, { name: queue, messages: 5..30 }]
start: running
timeline:
  - { wait: { event: recipes/lock-released }, within: 10s }
  - { wait: 1s }
  - {
      shows: B12,
      expect: { measure: recipes.messages-per-release, is: "${{ matrix.lock.messages }}" },
    }
