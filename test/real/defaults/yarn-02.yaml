name: a killed NodeManager is no longer listed after a minute (false)
cluster: quorate/yarn-ha
timeline:
  - { fault: kill, process: NodeManager, host: m4 }
  - { wait: 1m }
  - { host: c1, run: yarn node -list, expect: { contains: "Total Nodes:3" } }
