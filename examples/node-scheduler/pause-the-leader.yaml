steps:
  - { expect: { count: leading Scheduler, is: 1 }, within: 10s }
  - { let: { old: leading Scheduler } }
  - { wait: 2s }
  - { fault: pause, process: Scheduler, host: old, for: 15s, as: pause }
  - { wait: pause }
  - { wait: 1s }
  - { host: old, run: "curl -s localhost:8080/status", expect: { contains: '"leader":false' } }
  - { expect: { count: leading Scheduler, is: 1 }, for: 10s }
