# yaml-language-server: $schema=../../schemas/scenario.json
# myid is 4, but zoo.cfg has servers 1 to 3. This happens when the file is copied with the rest of
# the installation, or mistyped.
name: a server whose ID is not in zoo.cfg refuses to start
cluster: ./cluster.yaml
start: configured
timeline:
  - { host: m1, run: echo 4 > /root/zookeeper-3.8.4/data/myid }
  - host: m1
    run: zkServer.sh start
    exit: 1
    expect: { stdout: Starting zookeeper ... FAILED TO START }
  - host: m1
    run: zkServer.sh start-foreground
    exit: 1
    expect: { contains: My id 4 not in the peer list }
    note: 1 and not 2, for the configuration was read without complaint
  - host: m1
    run: zkServer.sh status
    exit: 1
    expect: { output: { contains: Error contacting service. It is probably not running. } }
