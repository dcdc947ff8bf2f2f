name: HDFS refuses numbers, and a name that does not resolve
cluster: ../damages/clusters/hdfs.yaml
start: formatted
timeline:
  - host: [heir, third]
    run: |
      site=$HADOOP_HOME/etc/hadoop/hdfs-site.xml; cp $site /tmp/site
      with() { sed "s#</configuration>#<property><name>$2</name><value>$3</value></property>&#" /tmp/site >$site; timeout 30 hdfs $1 2>&1 | grep -o -m 1 "$4" || echo nothing; cp /tmp/site $site; }
  - {
      host: heir,
      run: "with namenode dfs.namenode.handler.count 0 'LinkedBlockingQueue could not be constructed'",
    }
  - {
      host: heir,
      run: "with namenode dfs.namenode.max.full.block.report.leases 0 'Cannot set the maximum.*'",
    }
  - {
      host: heir,
      run: "with namenode dfs.namenode.list.openfiles.num.responses many 'For input string.*'",
    }
  - {
      host: heir,
      run: "with namenode dfs.namenode.replication.min 600 'Unexpected configuration.*'",
    }
  - {
      host: third,
      run: "with datanode dfs.datanode.max.transfer.threads 0 'should not be less than 1'",
    }
  - {
      host: third,
      run: "with datanode dfs.datanode.failed.volumes.tolerated 1 'Value configured is >=.*'",
    }
  - host: heir
    run: grep -v third /etc/hosts >/tmp/hosts; cat /tmp/hosts >/etc/hosts; with namenode none none 'Unable to construct journal'
