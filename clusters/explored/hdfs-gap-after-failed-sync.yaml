# yaml-language-server: $schema=../../schemas/scenario.json
# A NameNode without JournalNodes exits when it cannot sync an edit. On restart it still reads that
# edit from the page cache, and starts the next segment after it. A power failure then loses the edit.
name: a failed sync followed by a power failure leaves a gap in the edit log
matrix: { cure: ["true", hdfs dfsadmin -safemode enter && hdfs dfsadmin -saveNamespace] }
cluster: ./small-hdfs.yaml
timeline:
  - { fault: disk, host: m1, is: failing, as: disk }
  - { host: client, run: timeout 10 hdfs dfs -mkdir /tea, exit: any }
  - { heal: disk }
  - { heal: daemons }
  - { expect: { role: NameNode, host: m1, is: active }, within: 1m }
  - { host: m1, run: "${{ matrix.cure }}" }
  - { wait: 40s, note: the NameNode does not sync a new image }
  - { fault: power-off, host: m1, for: 5s, as: power }
  - { wait: power }
  - { heal: daemons }
  - { expect: { role: NameNode, host: m1, is: active }, within: 1m, as: start }
fails: { by: start, when: { cure: "true" } }
