# yaml-language-server: $schema=../../schemas/scenario.json
# A job has a delegation token, so it keeps running after its user's ticket has expired. The
# ResourceManager renews the token in time, and cancels it after the job.
name: a job keeps running after its user's ticket expires
cluster:
  extends: ./cluster.yaml
  plugins: [yarn-ha]
  conf:
    hdfs-site.xml: { dfs.namenode.delegation.token.renew-interval: 60000 }
    yarn-site.xml:
      yarn.resourcemanager.hostname: m1
      yarn.resourcemanager.principal: rm/_HOST@LAB
      yarn.resourcemanager.keytab: /etc/security/keytabs/rm.service.keytab
      yarn.nodemanager.principal: nm/_HOST@LAB
      yarn.nodemanager.keytab: /etc/security/keytabs/nm.service.keytab
      yarn.nodemanager.aux-services: mapreduce_shuffle
    mapred-site.xml:
      mapreduce.framework.name: yarn
      mapreduce.application.classpath: >-
        /root/hadoop-3.3.6/share/hadoop/mapreduce/*,/root/hadoop-3.3.6/share/hadoop/mapreduce/lib/*
timeline:
  - { host: kdc, run: kadmin.local addprinc -pw secret -maxlife "1 minute" ann }
  - host: c1
    run: |
      kinit -kt /etc/security/keytabs/nn.service.keytab nn/c1
      hdfs dfs -mkdir -p /tmp
      hdfs dfs -chmod 1777 /tmp
  - { host: c1, run: kinit ann, stdin: secret }
  - host: c1
    run: |
      cd /root/hadoop-3.3.6/share/hadoop/mapreduce
      yarn jar hadoop-mapreduce-client-jobclient-3.3.6-tests.jar sleep -m 1 -r 1 -mt 150000 -rt 1
    expect: { output: { contains: completed successfully } }
  - { host: c1, run: klist -s, exit: 1, note: the ticket has ended long ago }
  - host: m1
    run: grep -c "Renewed delegation-token" /root/hadoop-3.3.6/logs/*resourcemanager*.log
    expect: 3
