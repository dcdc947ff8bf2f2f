# yaml-language-server: $schema=../../schemas/scenario.json
# A table is deleted by mistake, and restored from a snapshot without copying any data. A deleted
# table's files move to /hbase/archive, and stay there as long as a snapshot references them.
name: a deleted table is restored from a snapshot
cluster: ./cluster.yaml
timeline:
  - host: m1
    run: |
      hbase shell -n <<'END'
      create 'orders', 'o', SPLITS => ['m']
      %w[anna max zoe].each { |customer| put 'orders', customer, 'o:item', 'tea' }
      snapshot 'orders', 'orders-monday'
      put 'orders', 'anna', 'o:item', 'milk'
      END
  - host: m1
    run: |
      echo "disable 'orders'; drop 'orders'" | hbase shell -n
  - host: m1
    note: The table is gone, but its snapshot and the files that the snapshot names are not.
    run: hdfs dfs -ls -R /hbase/data/default /hbase/archive | grep -c '/o/[0-9a-f]*$'
    expect: "3"
  - host: m1
    note: A table that does not exist is created again. What was written after the snapshot is lost.
    run: echo "restore_snapshot 'orders-monday'; scan 'orders'" | hbase shell -n
    expect:
      stdout: { contains: [anna column=o:item, "3 row(s)"], not: { contains: value=milk } }
  - host: m1
    note: A clone shows an old state beside the present one. Its files are links.
    run: |
      hbase shell -n <<'END'
      delete 'orders', 'zoe', 'o:item'
      clone_snapshot 'orders-monday', 'before'
      count 'orders'
      count 'before'
      END
      hdfs dfs -ls -R /hbase/data/default/before | grep -o 'orders=.*'
    expect:
      stdout: { contains: ["=> 2", "=> 3", orders=] }
