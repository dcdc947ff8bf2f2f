# yaml-language-server: $schema=../../../schemas/scenario.json
# YARN-10896, which Hadoop 3.3.6 has: decommissioned nodes disappeared.
# - An operator excluded a host. Its NodeManager exited, and the node list showed DECOMMISSIONED.
# - After a failover the host was no longer listed.
# - Fix: a ResourceManager that becomes active reads the excluded hosts into its list.
name: a decommissioned node is still listed after a failover
cluster:
  extends: ../yarn-only.yaml
  conf:
    yarn-site.xml: { yarn.resourcemanager.nodes.exclude-path: /root/exclude }
    /root/exclude: "# none\n"
matrix: { behaviour: [fixed, old] }
let: { old: active ResourceManager, new: standby ResourceManager }
timeline:
  - { fault: yarn-ha/behaviour, of: YARN-10896, is: "${{ matrix.behaviour }}" }
  - { host: [m1, m2], run: echo m3 > /root/exclude }
  - { host: m1, run: yarn rmadmin -refreshNodes }
  - { expect: { process: NodeManager, host: m3, is: gone }, within: 5s }
  - { fault: stop, process: ResourceManager, host: old }
  - { expect: { role: ResourceManager, host: new, is: active }, within: 5s }
  - host: new
    run: yarn node -list -states DECOMMISSIONED
    expect: { stdout: { contains: "m3:" } }
    as: listed
fails: { by: listed, when: { behaviour: old } }
