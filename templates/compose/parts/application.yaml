# Clients use the application while one service suffers one fault. Each cell of the table starts a new stack.
# The requests are in cluster.yaml. A PASS says nothing about other requests, or about two faults at once.
name: ${{ matrix.service }}, ${{ matrix.fault.name }}
cluster: ./cluster.yaml
params:
  # How long a request may wait for its answer, if only an error.
  limit: { type: duration, default: 10s }
  # How soon requests must succeed once all members are ready.
  recovery: { type: duration, default: 30s }

matrix:
  # The dependencies, and then the application. One host stands for its replicas. Add the services that come later.
  service: own-services
  fault:
    - name: kill
      steps:
        - { fault: kill, process: each member, host: "${{ matrix.service }}" }
        - { wait: 2s }
    - name: restart
      steps:
        - { fault: stop, process: each member, host: "${{ matrix.service }}" }
        - { wait: 2s }
    # A request that times out, and is retried, may be executed twice. The lengths suit different timeouts.
    - name: brief pause
      each: { length: [1500ms, 3s, 6s] }
      steps:
        - { fault: pause, process: each member, host: "${{ matrix.service }}" }
        - { wait: "${{ length }}" }
        - { heal: all }
        - { wait: 1500ms }
    - name: long pause
      steps:
        - { fault: pause, process: each member, host: "${{ matrix.service }}" }
        - { wait: "${{ params.limit }}" }
        - { wait: 3s }
    # Long enough for most retries to give up.
    - name: partition
      steps:
        - { fault: partition, between: ["${{ matrix.service }}", rest] }
        - { wait: "${{ params.limit }}" }
        - { wait: 20s }
    # It needs /dev/fuse. `if possible` allows a service that has no data to lose.
    - name: power cut
      steps:
        - {
            fault: power-off,
            host: "${{ matrix.service }}",
            drop-unsynced: true,
            if possible: true,
          }
        - { wait: "${{ params.limit }}" }
        - { wait: 3s }

workloads:
  users: { workload: node/clients, host: own-client, timeout: "${{ params.limit }}" }

timeline:
  - name: the application works without a fault
    never: # the application rejects a request. Correct it in cluster.yaml
      { event: workload/ended, why: { matches: "^status [2-4]" } }
    steps:
      - { expect: { measure: users.own-successes, is: at least 10 }, within: 15s }

  # A request does not count if the member that it asks is itself down or cut off.
  - name: every request gets an answer
    always: { measure: users.timed-out, is: 0 }
    steps:
      - ${{ matrix.fault }}
      - { heal: everything }
      - { use: ./healthy.yaml, as: back }
      - name: own-work resume
        expect: { measure: users.own-successes, since: back, is: at least 5 }
        within: ${{ params.recovery }}
        for: 3s # in which some requests may still meet a dead connection
        as: settled
      - { wait: 4s }
      - name: own-work keep working
        expect:
          - { measure: users.own-successes, since: settled, is: at least 1 }
          - { measure: users.error-rate, since: settled, is: at most 10% }
        for: 2s

# The last requests end after the timeline. The count is final then, so it needs no watch.
eventually:
  name: the last requests get an answer
  expect: { measure: users.timed-out, is: 0 }
  for: 1ms
