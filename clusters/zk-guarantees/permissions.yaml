# yaml-language-server: $schema=../../schemas/scenario.json
name: what each of the five ACL permissions allows
note: |
  Each znode here is named after the one permission that it lacks. `c` and `d` apply to children, so
  the parent's ACL decides whether a znode can be deleted.
cluster: ../zk-ensemble/cluster.yaml
timeline:
  - { terminal: alice, host: m1, run: "zkCli.sh -server m1:2181" }
  - { terminal: alice, type: "create /no-c x world:anyone:drwa", expect: Created /no-c }
  - { terminal: alice, type: "create /no-d x world:anyone:crwa", expect: Created /no-d }
  - { terminal: alice, type: "create /no-r x world:anyone:cdwa", expect: Created /no-r }
  - { terminal: alice, type: "create /no-w x world:anyone:cdra", expect: Created /no-w }
  - { terminal: alice, type: "create /no-a x world:anyone:cdrw", expect: Created /no-a }
  - { terminal: alice, type: create /no-d/page, expect: Created /no-d/page }
  - name: refused
    shows: B5
    steps:
      - { terminal: alice, type: create /no-c/page, expect: "Insufficient permission : /no-c/page" }
      - { terminal: alice, type: delete /no-d/page, expect: "Insufficient permission : /no-d/page" }
      - { terminal: alice, type: get /no-r, expect: "Insufficient permission : /no-r" }
      - { terminal: alice, type: ls /no-r, expect: "Insufficient permission : /no-r" }
      - { terminal: alice, type: set /no-w y, expect: "Insufficient permission : /no-w" }
      - terminal: alice
        type: setAcl /no-a world:anyone:cdrwa
        expect: "Insufficient permission : /no-a"
  - {
      terminal: alice,
      type: delete /no-w,
      expect: "",
      note: "its parent is the root, which allows all",
    }
