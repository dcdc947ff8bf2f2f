# yaml-language-server: $schema=../../schemas/scenario.json
# One application sends too many requests. An administrator throttles its table, and other applications
# are unaffected. RegionServers refresh quotas every five minutes by default, but every second here.
name: a quota throttles one application without affecting the others
cluster:
  extends: ./cluster.yaml
  conf:
    hbase-site.xml: { hbase.quota.enabled: true, hbase.quota.refresh.period: 1000 }
timeline:
  - host: m1
    run: |
      hbase shell -n <<'END'
      create 'greedy', 'f'
      create 'modest', 'f'
      set_quota TYPE => THROTTLE, TABLE => 'greedy', LIMIT => '2req/min'
      sleep 2
      2.times { |n| put 'greedy', "row#{n}", 'f:q', 'x' }
      END
  - host: m1
    note: The client tries again for eight seconds, and gives up.
    run: |
      echo "put 'greedy', 'row3', 'f:q', 'x'" | hbase shell
      echo "put 'modest', 'row3', 'f:q', 'x'; count 'modest'" | hbase shell -n
    expect:
      stdout: { contains: ["Number of requests exceeded - wait 30sec, 0ms", "=> 1"] }
  - host: m1
    note: A namespace can limit its tables, too.
    run: |
      hbase shell <<'END'
      create_namespace 'team', {'hbase.namespace.quota.maxtables' => '1'}
      create 'team:a', 'f'
      create 'team:b', 'f'
      END
    expect:
      stdout: { contains: "The total number of tables permitted is 1" }
