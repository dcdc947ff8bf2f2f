# yaml-language-server: $schema=../../schemas/scenario.json
# Hadoop Streaming runs any command as mapper and reducer, here `awk` and a script. The job counts
# how often each user has logged in. Meanwhile the ResourceManager dies, and the job continues.
name: a Hadoop Streaming job survives a ResourceManager failure
cluster: ./cluster.yaml
let: { old: active ResourceManager }
timeline:
  - host: m3
    run: |
      printf 'ann login\nbob login\nann logout\nann login\n' | hdfs dfs -put - /logins.txt
      cat > count.sh <<'END'
      #!/bin/bash
      awk '{ count[$1]++ } END { for (user in count) print user "\t" count[user] }'
      END
      mapred streaming -files count.sh -input /logins.txt -output /counts -mapper 'awk /login$/' -reducer count.sh > job.txt 2>&1 &
  - { expect: { event: yarn-ha/application, state: RUNNING }, within: 30s }
  - { fault: kill, process: ResourceManager, host: old }
  - { host: m3, run: hdfs dfs -cat /counts/part-00000, expect: "ann\t2\nbob\t1", within: 2m }
