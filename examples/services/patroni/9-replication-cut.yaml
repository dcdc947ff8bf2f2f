# One partition cuts the primary off from its replicas and from ZooKeeper.
# With asynchronous replication, it still acknowledges a commit, which its successor lacks.
name: a primary without its replication links loses no acknowledged commit
matrix:
  twin:
    - { name: none, synchronous: true, standby: sync }
    - { name: asynchronous, synchronous: false, standby: async }
cluster:
  extends: ./cluster.yaml
  programs:
    Sql: { command: timeout 3 psql -h localhost -U postgres -qAtc }
timeline:
  - { let: { old: primary Patroni, others: each replica Patroni } }
  - host: c1
    run: >-
      curl -fsS -X PATCH -d '{"synchronous_mode": ${{ matrix.twin.synchronous }}}' ${{ old.host }}:8008/config
  - { host: old, run: Sql 'create table jobs (id int)' }
  - { host: others, run: Sql 'table jobs', within: 30s }
  - host: c1
    run: for s in s1 s2 s3; do curl -fs $s:8008/${{ matrix.twin.standby }}; done | grep -c replica
    within: 30s
  - { fault: partition, between: [old, rest], as: cut }
  - { host: old, run: Sql 'insert into jobs values (1)' && echo 1 || echo 0, as: acknowledged }
  - { wait: { event: role/state, host: others, state: primary }, within: 60s }
  - name: nothing lost
    host: others
    run: Sql 'select count(*) from jobs'
    expect: "${{ acknowledged.stdout }}"
    within: 5s
  - { heal: cut }
  - { expect: { role: Patroni, host: old, is: replica }, within: 90s }
fails: { by: nothing lost, when: { twin: asynchronous } }
