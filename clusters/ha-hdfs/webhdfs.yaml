# yaml-language-server: $schema=../../schemas/scenario.json
# WebHDFS lets programs read and write files over HTTP without Hadoop's libraries. The NameNode
# redirects them to a DataNode for the data. Such a program must find the active NameNode itself,
# because the standby responds with a StandbyException.
name: a WebHDFS client keeps writing after a failover
cluster: ./cluster.yaml
let: { old: active NameNode, new: standby NameNode }
timeline:
  - host: m3
    run: |
      echo first > first.txt
      curl -si -X PUT 'http://m1:50070/webhdfs/v1/logs/first.txt?op=CREATE&user.name=root'
    expect:
      {
        stdout:
          {
            contains:
              [
                "307 Temporary Redirect",
                "Location: http://m3:9864/webhdfs/v1/logs/first.txt?op=CREATE",
              ],
          },
      }
    note: no data yet; the answer names the DataNode that takes it
  - host: m3
    run: curl -si -L -T first.txt 'http://m1:50070/webhdfs/v1/logs/first.txt?op=CREATE&user.name=root'
    expect: { stdout: { contains: 201 Created } }
  - host: m3
    run: curl -s 'http://m2:50070/webhdfs/v1/logs?op=LISTSTATUS'
    expect: { stdout: { contains: '"exception":"StandbyException"' } }

  - { fault: kill, process: NameNode, host: old, as: death }
  - host: m3
    run: curl -s 'http://m2:50070/webhdfs/v1/logs?op=LISTSTATUS'
    expect: { stdout: { contains: '"pathSuffix":"first.txt"' } }
    within: 1s..6s
    since: death
  - host: m3
    run: curl -s -L 'http://m2:50070/webhdfs/v1/logs/first.txt?op=OPEN'
    expect: first
  - host: m3
    run: curl -s -X DELETE 'http://m2:50070/webhdfs/v1/logs?op=DELETE&recursive=true&user.name=root'
    expect: '{"boolean":true}'
