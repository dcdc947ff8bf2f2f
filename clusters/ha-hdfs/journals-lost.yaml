# yaml-language-server: $schema=../../schemas/scenario.json
# Two of three JournalNodes are lost, so no edit can reach a majority. The active NameNode notices
# on its next write: after ten attempts, a second apart, if the JournalNodes are dead; after the
# timeout of 20 s if they hang. Then it exits. The other NameNode wins the lock and asks for a new
# epoch. It exits too, after ten seconds of refused connections or two minutes without a response.
# The periodic log roll is a write too, so the fault comes just after one.
name: NameNodes abort when the JournalNode quorum is lost
cluster: ./cluster.yaml
matrix:
  journals:
    - { name: dead, hit: kill, patience: 9s..12s, second: 9s..16s }
    - { name: hanging, hit: pause, patience: 19s..21s, second: 119s..126s }
let: { lead: active NameNode, other: standby NameNode }
timeline:
  - { host: m3, run: hdfs dfs -mkdir /before }
  - { wait: { event: hdfs-ha/edits-applied, host: other }, within: 181s }
  - { fault: "${{ matrix.journals.hit }}", process: majority of JournalNode }
  - { expect: { role: NameNode, host: lead, is: active }, for: 30s }
  - { terminal: client, host: m3, run: hdfs dfs -mkdir /after & }
  - { wait: { event: journalnode/edits-sent, host: lead }, within: 3s, as: write }
  - expect: { process: NameNode, host: lead, is: gone }
    within: ${{ matrix.journals.patience }}
    since: write
    as: end
  - { expect: { log: NameNode, host: lead, contains: "Error: flush failed for required journal" } }
  - expect: { process: NameNode, host: other, is: gone }
    within: ${{ matrix.journals.second }}
    since: end
  - expect:
      log: NameNode
      host: other
      contains: "Error: recoverUnfinalizedSegments failed for required journal"
