# PostgreSQL wakes up as a primary, and accepts writes until Patroni demotes it. Synchronous replication prevents that.
name: a paused primary accepts no writes once it has been replaced
matrix: { twin: [{ name: none, commit: "on" }, { name: asynchronous, commit: local }] }
cluster:
  extends: ./cluster.yaml
  programs:
    Patroni:
      command: ${{ dir }}/write.sh & patroni ${{ dir }}/patroni.yml
      env: { PGOPTIONS: "-c synchronous_commit=${{ matrix.twin.commit }}" }
      files:
        write.sh: |
          #!/bin/sh
          sql="CREATE TABLE IF NOT EXISTS log (at timestamp); INSERT INTO log VALUES (now())"
          while sleep 0.5; do
            psql -X -h ${{ dir }} -U postgres -c "$sql" 2>/dev/null
          done
      exclusive: { primary: INSERT 0 1 }
timeline:
  - { let: { old: primary Patroni, others: each replica Patroni } }
  - host: c1
    run: >-
      curl -fsS -X PATCH -d '{"synchronous_mode": true, "synchronous_mode_strict": true}' ${{ old.host }}:8008/config
  - { expect: { znode: /service/demo/sync, contains: '"sync_standby":"' }, within: 30s }
  - { wait: { event: node/acted, host: old }, within: 30s }
  - { fault: pause, process: primary Patroni, as: frozen }
  - { wait: { event: node/acted, host: others }, within: 60s }
  - { heal: frozen }
  - { expect: { role: Patroni, host: old, is: replica }, within: 90s }
fails: { by: node/exclusive, when: { twin: asynchronous } }
