# yaml-language-server: $schema=../../schemas/scenario.json
name: readers share a lock, and a writer holds it exclusively
note: |
  Each reader reads twice while it holds the lock. `recipes/readers-undisturbed` asserts that both
  values are always the same.
cluster:
  extends: ../zk-ensemble/cluster.yaml
  plugins: [recipes]
  hosts:
    c1: { roles: shared-reader }
    c2: { roles: shared-reader }
    c3: { roles: shared-writer }
start: running
timeline:
  - { shows: B13, expect: { count: holding shared-reader, is: 2 }, within: 10s }
  - { expect: { event: recipes/shared-written, times: at least 2 }, within: 10s }
  - { fault: kill, process: holding shared-writer, as: killed }
  - { expect: { count: holding shared-reader, is: 2 }, within: 4s..9s, since: killed }
never:
  {
    all:
      [{ count: holding shared-reader, is: at least 1 }, { count: holding shared-writer, is: 1 }],
  }
