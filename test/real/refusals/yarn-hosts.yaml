name: YARN refuses nodes, and a standby without its files
cluster: ../damages/clusters/yarn.yaml
let: { old: active ResourceManager, new: standby ResourceManager }
timeline:
  - host: all
    run: |
      conf=$HADOOP_HOME/etc/hadoop
      with() { sed -i "s#</configuration>#<property><name>$1</name><value>$2</value></property>&#" $conf/yarn-site.xml; }
      said() { for n in $(seq 70); do cat $HADOOP_HOME/logs/*$1* | grep -o -m 1 -E "$2" && return; sleep 1; done; echo nothing; }
  - name: a list of hosts that was just named counts after a refresh
    host: [old, new]
    run: echo third > /root/retired; with yarn.resourcemanager.nodes.exclude-path /root/retired
  - { host: old, run: yarn rmadmin -refreshNodes 2>/dev/null }
  - { expect: { process: NodeManager, host: third, is: gone }, within: 30s }
  - { host: [old, new], run: ": > /root/retired" }
  - { host: old, run: yarn rmadmin -refreshNodes 2>/dev/null }
  - name: a node is smaller than the smallest container
    host: third
    run: |
      with yarn.nodemanager.resource.memory-mb 768; yarn --daemon start nodemanager || true
      said nodemanager "doesn't satisfy minimum allocations"
  - { expect: { process: NodeManager, host: third, is: gone }, within: 30s }
  - { name: the standby lacks the list, host: new, run: rm /root/retired }
  - { fault: stop, process: ResourceManager, host: old }
  - { host: new, run: "said resourcemanager 'Error on refreshAll during transition to Active'" }
  - { wait: 10s }
  - { host: new, run: touch /root/retired }
  - { expect: { role: ResourceManager, host: new, is: active }, within: 1m }
  - name: a standby lacks the queues
    host: old
    run: |
      rm $conf/capacity-scheduler.xml; yarn --daemon start resourcemanager || true
      said resourcemanager 'missing child queue names for root'
  - { expect: { process: ResourceManager, host: old, is: gone }, within: 30s }
