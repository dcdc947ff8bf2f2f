# yaml-language-server: $schema=../../schemas/scenario.json
name: a dead worker's progress is deleted when its session expires
note: |
  A worker's znode shows that it is alive, and records its progress. The znode is ephemeral, so a dead
  worker's task cannot be resumed. HBase therefore keeps tasks in persistent znodes, with their owner's name.
cluster:
  extends: ../zk-ensemble/cluster.yaml
  plugins: [recipes]
  hosts:
    c1: { roles: task-worker }
    c2: { roles: task-worker }
    c3: { roles: task-monitor }
uptime: 0s # the workers begin their tasks as soon as they start
timeline:
  - { shows: B10, wait: { event: recipes/progress-seen, percent: 50 }, within: 10s }
  - { fault: kill, process: task-worker, host: c1, as: killed }
  - { expect: { role: task-worker, host: c2, is: done }, within: 10s }
  - { expect: { event: recipes/progress-seen, percent: 100, times: 1 }, within: 1s }
  - {
      host: m1,
      run: zkCli.sh ls /tasks,
      expect: { output: { contains: "[c2-<int>]" } },
      within: 9s,
    }
