# yaml-language-server: $schema=../../../schemas/scenario.json
# YARN-11870, which 3.3.6 and later releases have: no ResourceManager was active after a manual transition.
# - An operator moved the active ResourceManager to standby with --forcemanual.
# - Its elector still held the lock, so the other one could not win it.
# - Fix: the ResourceManager releases the lock, and the other one takes over.
name: forcing a transition to standby lets the other ResourceManager take over
cluster: ../yarn-only.yaml
matrix: { behaviour: [fixed, old] }
let: { old: active ResourceManager, new: standby ResourceManager }
timeline:
  - { fault: yarn-ha/behaviour, of: YARN-11870, is: "${{ matrix.behaviour }}" }
  - { host: m3, run: "echo Y | yarn rmadmin -transitionToStandby --forcemanual ${{ old.id }}" }
  - expect: { count: active ResourceManager, is: 1 }
    within: 15s
    as: taken-over
fails: { by: taken-over, when: { behaviour: old } }
