programs:
  Mongod:
    command: mongod --replSet rs --bind_ip_all --dbpath ${{ data }} --nounixsocket --wiredTigerCacheSizeGB 0.25
    states:
      primary: 'Replica set state transition<...>"newState":"PRIMARY"'
      secondary: 'Replica set state transition<...>"newState":"SECONDARY"'
      rollback: 'Replica set state transition<...>"newState":"ROLLBACK"'
      listening: Waiting for connections
    standing: { primary: leads, rollback: seeks, listening: seeks }
    formed-by: initiated
    ready-within: 2m
    workload:
      model: append
      adapter: Adapter
      every: 300ms
      # Secondaries answer reads too, and they lag. The majority read concern rules out dirty reads.
      allow: [stale-reads]
      operations:
        append:
          http: POST /${{ server }}/${{ key }}/${{ value }}
          failed: { text: NotWritablePrimary }
        read: { http: "GET /${{ server }}/${{ key }}" }
  Adapter:
    command: python3 adapter.py
    env: { W: majority }
    http: 8080
    states: { ready: listening }
  Initiate: { command: python3 initiate.py }
hosts:
  "m[1:3]": { roles: Mongod }
  c1: {}
stages:
  initiated:
    - { host: c1, run: Initiate m1 m2 m3 }
