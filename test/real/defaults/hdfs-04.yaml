name: nobody can write under a full quota on the root
cluster: quorate/hdfs-ha
timeline:
  - { host: c1, run: hdfs dfsadmin -setSpaceQuota 1k / }
  - { host: c1, run: echo one | hdfs dfs -put - /a, exit: 1 }
  - { host: c1, run: hdfs dfsadmin -clrSpaceQuota / }
  - { host: c1, run: echo two | hdfs dfs -put -f - /a }
  - { host: c1, run: hdfs dfs -cat /a, expect: two }
