# yaml-language-server: $schema=../../schemas/cluster.json
# A typical production cluster: 30 hosts in three racks, with ZooKeeper, HDFS, YARN and HBase under systemd.
# The files in `conf/` set about 300 properties, as a vendor distribution does, and keep the default timeouts.
name: production
plugins: [zookeeper, journalnode, hdfs-ha, yarn-ha, hbase]
hosts:
  # The files name the hosts of all other roles.
  master1.prod.example.com: { rack: /rack1, ip: 10.20.1.10, roles: [HMaster] }
  master2.prod.example.com: { rack: /rack2, ip: 10.20.2.10 }
  master3.prod.example.com: { rack: /rack3, ip: 10.20.3.10, roles: [HMaster, JobHistoryServer] }
  "worker[01:08].prod.example.com": { rack: /rack1, ip: "10.20.1.[101:108]" }
  "worker[09:16].prod.example.com": { rack: /rack2, ip: "10.20.2.[109:116]" }
  "worker[17:24].prod.example.com": { rack: /rack3, ip: "10.20.3.[117:124]" }
  # Clients run here.
  edge1.prod.example.com: { rack: /rack1, ip: 10.20.1.20 }
  edge2.prod.example.com: { rack: /rack2, ip: 10.20.2.20 }
  edge3.prod.example.com: { rack: /rack3, ip: 10.20.3.20 }
conf:
  - ./conf
  - /etc/hadoop/conf/topology.sh: ./conf/topology.sh
    /etc/hadoop/conf/dfs.exclude: ./conf/dfs.exclude
    /etc/hadoop/conf/yarn.exclude: ./conf/yarn.exclude
systemd: { restart: on-failure, after: 5s }
disk: { capacity: 8TB }
stages:
  # HDFS belongs to the user `hdfs`, who makes the folders that others write to.
  ready:
    - host: edge1
      env: { HADOOP_USER_NAME: hdfs }
      run: |
        hdfs dfs -mkdir -p /tmp /app-logs /user/root
        hdfs dfs -chmod 1777 /tmp /app-logs
        hdfs dfs -chown root /user/root
without:
  - { warning: hadoop-common/fencing-does-nothing, because: the JournalNodes fence an old NameNode }
  - {
      warning: check/ignored-property,
      because: no scenario here relies on those in ignored-keys.txt,
    }
