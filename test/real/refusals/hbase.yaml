name: HBase after pauses, bad keys and deletions
cluster:
  extends: ../damages/clusters/hbase.yaml
  conf:
    hbase-site.xml: { zookeeper.session.timeout: 30000 }
without: { invariant: hbase/acknowledged-survive, because: the operator deletes data }
timeline:
  - host: all
    run: |
      site=/root/hbase-2.5.13/conf/hbase-site.xml logs=/root/hbase-2.5.13/logs
      with() { cp $site /tmp/site; sed -i "s#</configuration>#<property><name>$1</name><value>$2</value></property>&#" $site; }
      said() { for n in $(seq 70); do cat $logs/*$1* | grep -o -m 1 -E "$2" && return; sleep 1; done; echo nothing; }
      anew() { rm -f $logs/*$1*; hbase-daemon.sh start $1 >/dev/null; said "$@"; }
      crash() { kill -9 $(cat /tmp/hbase-root-$1.pid 2>/dev/null) 2>/dev/null; sleep 5; }
  - name: a RegionServer without a quorum finds the ZooKeeper of its own host
    host: third
    run: crash regionserver; sed -i 's/<name>hbase.zookeeper.quorum</<name>removed</' $site; anew regionserver 'Serving as'
  - { host: first, run: crash master }
  - { expect: { role: HMaster, host: heir, is: active }, within: 2m }
  - { fault: pause, process: HRegionServer, host: third, for: 14s, as: pause }
  - { wait: pause }
  - { host: third, run: "said regionserver 'We slept'" }
  - { host: heir, run: crash master }
  - { host: third, run: hbase-daemon.sh stop regionserver }
  - host: third
    run: with hbase.cluster.distributed false; anew regionserver 'Not starting a distinct.*'; cp /tmp/site $site
  - host: third
    run: with hfile.block.cache.size 0.5; anew regionserver 'heap memory allocation is invalid'; cp /tmp/site $site
  - {
      host: third,
      run: "sleep 2; hbase-daemon.sh start regionserver >/dev/null; hdfs dfs -mv /hbase/hbase.version /",
    }
  - { host: first, run: "anew master 'hbase.version file is missing'; crash master" }
  - { host: third, run: "hdfs dfs -mv /hbase.version /hbase; hdfs dfs -rm -r /hbase/MasterData" }
  - { host: first, run: "anew master 'is NOT online|completed initialization'; crash master" }
  - host: third
    run: crash regionserver; hdfs dfs -rm -r /hbase/MasterData; zkCli.sh deleteall /hbase >/dev/null; hbase-daemon.sh start regionserver >/dev/null
  - {
      host: first,
      run: "anew master 'Meta table is not partial|completed initialization'; crash master",
    }
