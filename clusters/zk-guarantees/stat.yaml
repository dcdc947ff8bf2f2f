# yaml-language-server: $schema=../../schemas/scenario.json
name: which operations change each Stat field
cluster: ../zk-ensemble/cluster.yaml
timeline:
  - { terminal: alice, host: m1, run: "zkCli.sh -server m1:2181" }
  - { terminal: alice, type: create /app one, expect: Created /app }
  - name: a new znode
    shows: [B3, B4]
    steps:
      - terminal: alice
        type: get /app
        expect: one
        note: since 3.5 `get` prints only the data; `get -s` adds the fields
      - terminal: alice
        type: stat /app
        expect: |
          cZxid = <hex as created>
          ctime = <...>
          mZxid = <hex as changed>
          mtime = <...>
          pZxid = <hex>
          cversion = 0
          dataVersion = 0
          aclVersion = 0
          ephemeralOwner = 0x0
          dataLength = 3
          numChildren = 0
  - name: new data change mZxid, mtime, dataVersion and dataLength
    shows: B2
    steps:
      - { terminal: alice, type: set /app three, expect: "" }
      - terminal: alice
        type: stat /app
        expect: |
          cZxid = ${{ created }}
          ctime = <...>
          mZxid = <hex as written>
          mtime = <...>
          pZxid = ${{ created }}
          cversion = 0
          dataVersion = 1
          aclVersion = 0
          ephemeralOwner = 0x0
          dataLength = 5
          numChildren = 0
  - name: a new child changes pZxid, cversion and numChildren
    steps:
      - { terminal: alice, type: create -e /app/lock, expect: Created /app/lock }
      - terminal: alice
        type: stat /app
        expect: |
          cZxid = ${{ created }}
          ctime = <...>
          mZxid = ${{ written }}
          mtime = <...>
          pZxid = <hex as listed>
          cversion = 1
          dataVersion = 1
          aclVersion = 0
          ephemeralOwner = 0x0
          dataLength = 5
          numChildren = 1
  - name: data of a child change nothing here, and permissions only aclVersion
    steps:
      - { terminal: alice, type: set /app/lock held, expect: "" }
      - { terminal: alice, type: "setAcl /app world:anyone:cdrwa", expect: "" }
      - terminal: alice
        type: stat /app
        expect: |
          cZxid = ${{ created }}
          ctime = <...>
          mZxid = ${{ written }}
          mtime = <...>
          pZxid = ${{ listed }}
          cversion = 1
          dataVersion = 1
          aclVersion = 1
          ephemeralOwner = 0x0
          dataLength = 5
          numChildren = 1
  - { expect: { znode: /app/lock, owner: alice }, note: only ephemeral znodes have an owner }
