# yaml-language-server: $schema=../../schemas/scenario.json
# One of three JournalNodes is killed. The active NameNode only waits for a majority, so writes
# continue. When the JournalNode is back, it receives edits starting with the next segment, and
# fetches what it missed from the others.
name: a restarted JournalNode is skipped until the next segment
cluster: ./cluster.yaml
let: { lead: active NameNode }
timeline:
  - { host: m3, run: hdfs dfs -mkdir /before }
  - { fault: kill, process: JournalNode, host: m3, as: loss }
  - host: m3
    run: hdfs dfs -mkdir /meanwhile
    expect: { took: at most 3s }
    shows: [A30, B36]
  - {
      expect:
        {
          log: NameNode,
          host: lead,
          contains: "Remote journal 192.168.0.4:8485 failed to write txns",
        },
    }
  - { wait: 15s, note: until the call that found nobody has been tried ten times }
  - { host: m3, run: hdfs --daemon start journalnode, as: back }
  - { host: m3, run: hdfs dfs -mkdir /after }
  - expect:
      event: journalnode/edit-accepted
      host: m3
      since: back
      times: 0
    note: it is there, and nobody writes to it

  - name: the next segment takes it in again
    wait: { event: journalnode/segment-started, host: m3 }
    within: 190s
    since: back
  - {
      expect:
        {
          log: NameNode,
          host: lead,
          contains: "Restarting previously-stopped writes to 192.168.0.4:8485",
        },
    }
  - name: and the syncer brings the one it missed
    wait: { event: journalnode/segment-synced, host: m3 }
    within: 240s
  - { host: m3, run: hdfs dfs -mkdir /again, as: again }
  - { expect: { event: journalnode/edit-accepted, host: m3 } }
  - { expect: { role: NameNode, host: lead, is: active } }
