# yaml-language-server: $schema=../../schemas/scenario.json
name: a RegionServer fails to start when its block cache is too large
exercise:
  message: "RegionServer heap memory allocation is invalid"
  task: "The RegionServer on m3 serves."
  hints:
    - "Read the log of the RegionServer on m3."
    - "The message names two properties. Add their values."
  reason: "The block cache and the memstores get 0.4 of the heap each, and may have 0.8 together. A larger cache alone is too much."
  fix: "Lower hbase.regionserver.global.memstore.size by as much as you raise hfile.block.cache.size."
  zh:
    task: "让 m3 上的 RegionServer 提供服务。"
    hints:
      - "查看 m3 上 RegionServer 的日志。"
      - "消息中有两个配置项，把它们的值加起来。"
    reason: "块缓存和 MemStore 默认各占堆的 0.4，两者之和最多是 0.8，所以不能只调大缓存。"
    fix: "hfile.block.cache.size 调高多少，就把 hbase.regionserver.global.memstore.size 调低多少。"
cluster:
  extends: ../hbase/cluster.yaml
  conf:
    hbase-site.xml: { hfile.block.cache.size: 0.3, hbase.regionserver.global.memstore.size: 0.4 }
timeline:
  - host: m3
    run: sed -i 's/>0.3</>0.6</' $HBASE_HOME/conf/hbase-site.xml; hbase-daemon.sh restart regionserver
  - expect:
      { log: HRegionServer, host: m3, contains: "RegionServer heap memory allocation is invalid" }
    within: 10s
  - { as: symptom, host: m3, run: jps }
  - as: fix
    host: m3
    run: sed -i 's/>0.4</>0.2</' $HBASE_HOME/conf/hbase-site.xml; hbase-daemon.sh start regionserver
  - { wait: 10s }
eventually:
  - goal: "The RegionServer on m3 serves"
    zh: "m3 上的 RegionServer 提供服务"
    holds: { role: HRegionServer, host: m3, is: online }
