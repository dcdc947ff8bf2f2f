# The old master discards everything that it acknowledged during the partition.
# min-replicas-to-write bounds that loss, because the master rejects writes once its replicas lag.
name: a master that is cut off with a client loses at most 4 s of writes
matrix: { min-replicas: [1, 0] }
cluster: ./cluster.yaml
start: monitored
timeline:
  - { host: r1, run: Cli -e config set min-replicas-max-lag 1 }
  - { host: r1, run: "Cli -e config set min-replicas-to-write ${{ matrix.min-replicas }}" }
  - { fault: partition, between: [[r1, c1], rest], as: cut }
  - { host: c1, run: "Cli -h r1 -r 80 -i 0.1 rpush jobs job | grep -c '^[0-9]'", as: acknowledged }
  - { expect: { count: master Redis, except: r1, is: 1 }, within: 40s }
  - { heal: cut }
  - { expect: { role: Redis, host: r1, is: replica }, within: 60s }
  - { host: each Redis, run: Cli llen jobs, expect: "0" }
  - { name: bounded loss, host: c1, run: "test ${{ acknowledged.stdout }} -le 40" }
fails: { by: bounded loss, when: { min-replicas: 0 } }
