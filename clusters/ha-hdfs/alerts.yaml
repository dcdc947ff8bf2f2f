# yaml-language-server: $schema=../../schemas/scenario.json
# Which alerts fire when the active NameNode's host dies, and when? The host also runs a DataNode and a
# JournalNode. The script stands in for Prometheus alerting rules, and reads /prom on both NameNodes.
name: alerts fire when a host dies
cluster:
  extends: ./cluster.yaml
  network: { unreachable: neighbour }
  conf:
    core-site.xml: { hadoop.prometheus.endpoint.enabled: true }
    hdfs-site.xml:
      dfs.namenode.heartbeat.recheck-interval: 15000 # a DataNode is dead after a minute
      dfs.datanode.synconclose: true # without it, the DataNode loses the end of the file
    /root/alerts.sh: |
      #!/bin/bash
      for host in m1 m2; do
        curl -s -m 5 http://$host:50070/prom > $host.prom || echo "the NameNode on $host is down"
      done
      grep -q 'hastate="active"' m1.prom m2.prom || echo "no NameNode is active"
      above_zero() {
        value=$(cat m1.prom m2.prom | grep "^$1{.*hastate=\"active\"" | sed 's/.* //')
        if [ "${value:-0}" -gt 0 ]; then echo "$2: $value"; fi
      }
      above_zero fs_namesystem_stale_data_nodes "stale DataNodes"
      above_zero fs_namesystem_num_dead_data_nodes "dead DataNodes"
      above_zero fs_namesystem_under_replicated_blocks "blocks with too few replicas"
      above_zero fs_namesystem_missing_blocks "lost blocks"
timeline:
  - use: ./steps/namenode-leads-without-zookeeper.yaml
  - { host: m3, run: "seq 1000 > numbers; hdfs dfs -put numbers /numbers" }
  - { host: m3, run: bash /root/alerts.sh, expect: "" }
  - { fault: power-off, host: m1, as: death }
  - host: m3
    run: bash /root/alerts.sh
    expect: |
      the NameNode on m1 is down
      no NameNode is active
  - host: m3
    run: bash /root/alerts.sh
    expect: the NameNode on m1 is down
    within: 13s..35s
    since: death
    note: the NameNode on m2 has taken over
  - host: m3
    run: bash /root/alerts.sh
    expect: |
      the NameNode on m1 is down
      stale DataNodes: 1
    within: 27s..38s
    since: death
  - host: m3
    run: bash /root/alerts.sh
    expect: |
      the NameNode on m1 is down
      dead DataNodes: 1
      blocks with too few replicas: 1
    within: 57s..85s
    since: death

  - { heal: death, note: the host has power again }
  - { use: ./steps/daemons-of-a-namenode-host.yaml, with: { host: m1 } }
  - { host: m3, run: bash /root/alerts.sh, expect: "", within: 30s }
