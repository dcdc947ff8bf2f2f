# yaml-language-server: $schema=../../schemas/scenario.json
# An operator forces the standby to become active, so both report `active` until one of them writes.
# The old one's first write fails, because the state store now belongs to the new one. A client
# whose job was rejected fails over to the new one.
name: the state store fences one of two active ResourceManagers
cluster: ./cluster.yaml
let: { old: active ResourceManager, new: standby ResourceManager }
timeline:
  - {
      host: m3,
      run: "echo Y | yarn rmadmin -transitionToActive --forceactive --forcemanual ${{ new.id }}",
    }
  - {
      expect: { count: active ResourceManager, is: 2 },
      for: 10s,
      differs: B29 - no command fences the old one,
    }
  - { host: m3, run: yarn application -list }
  - host: old
    run: >-
      yarn jar /root/hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-client-jobclient-3.3.6-tests.jar
      sleep -Dyarn.resourcemanager.ha.rm-ids=${{ old.id }},${{ new.id }} -m 1 -r 0 -mt 1000
    expect: { stderr: { contains: completed successfully } }
    within: 3m
  - expect:
      - { role: ResourceManager, host: old, is: standby }
      - { role: ResourceManager, host: new, is: active }
  - host: old
    run: grep -c STATE_STORE_FENCED /root/hadoop-3.3.6/logs/hadoop-root-resourcemanager-$(hostname).log
    expect: "1"
