/** Daemons, checks and workloads in a cluster with two nameservices. */

import { expect, test } from 'vitest';
import { failureText } from '../../support/failure-text.ts';

const CLUSTER = `cluster:
  hosts: { "n[1:2]": { roles: [NameNode] }, d1: { roles: [DataNode] }, c1: {} }
  conf: { hdfs-site.xml: { dfs.nameservices: "live,backup" } }`;

test('a DataNode that restarts serves the blocks of both', async () => {
  const restart = `
  - { fault: restart, process: DataNode }
  - { wait: 15s }
  - { host: c1, run: "hdfs dfs -cat hdfs://n1:8020/f hdfs://n2:8020/f", expect: "one\\ntwo" }`;
  // Whether both pools load at once depends on timing, so it takes several restarts.
  const text = `${CLUSTER}
timeline:
  - { host: c1, run: "echo one | hdfs dfs -put - hdfs://n1:8020/f" }
  - { host: c1, run: "echo two | hdfs dfs -put - hdfs://n2:8020/f" }${restart.repeat(6)}`;
  expect(await failureText(text)).toBeUndefined();
});

test('the check `hdfs` looks where the client does', async () => {
  const text = `${CLUSTER}
timeline:
  - { host: c1, run: "echo tea | hdfs dfs -put - hdfs://n2:8020/f" }
  - { host: c1, run: hdfs dfs -cat /f, exit: 1 }
  - expect:
      - { hdfs: /f, exists: false }
      - { hdfs: "hdfs:///f", exists: false }
      - { hdfs: "hdfs://n1/f", exists: false }
      - { hdfs: "hdfs://n2:8020/a/../f", is: tea }
      - { hdfs: "hdfs://backup/f", is: tea }
  - { configure: core-site.xml, host: c1, set: { fs.defaultFS: "hdfs://n2:8020" } }
  - { expect: [{ hdfs: /f, is: tea }, { hdfs: /f, host: d1, exists: false }] }
  - { fault: kill, process: NameNode, host: n1 }
  - { expect: { hdfs: /g, exists: false } }`;
  expect(await failureText(text)).toBeUndefined();
});

test.each([
  ['hdfs: "hdfs://n2:9000/f"', /hdfs:\/\/n2:9000 does not lead to a running NameNode/],
  ['hdfs: /f, host: [c1, d1]', /but in hdfs:\/\/n2:8020 on c1; write a URI/],
])('nobody can tell of `%s`', async (subject, failure) => {
  const text = `${CLUSTER}
timeline:
  - { configure: core-site.xml, host: c1, set: { fs.defaultFS: "hdfs://n2:8020" } }
  - { expect: { ${subject}, exists: false } }`;
  expect(await failureText(text)).toMatch(failure);
});

test('the cluster is not whole until a DataNode has joined both', async () => {
  const text = `${CLUSTER}
timeline:
  - { expect: { cluster: whole } }
  - { fault: partition, between: [d1, n2] }
  - { fault: restart, process: DataNode }
  - { wait: 15s }
  - { expect: { cluster: whole } }`;
  expect(await failureText(text)).toMatch(/DataNode on d1 is waiting for backup/);
});

test('a DataNode does not have to join the nameservice of another cluster', async () => {
  const text = `cluster:
  hosts: { n1: { roles: [NameNode, DataNode] } }
  conf:
    core-site.xml: { fs.defaultFS: "hdfs://n1:8020" }
    hdfs-site.xml:
      dfs.nameservices: live,remote
      dfs.namenode.rpc-address.live: n1:8020
      dfs.namenode.rpc-address.remote: 192.0.2.1:8020
timeline: [{ expect: { cluster: whole } }]`;
  expect(await failureText(text)).toBeUndefined();
});

test('each nameservice needs an active failover controller', async () => {
  const text = `cluster:
  hosts:
    "n[1:4]": { roles: [NameNode, DFSZKFailoverController] }
    z: { roles: [QuorumPeerMain, JournalNode, DataNode] }
  conf: { hdfs-site.xml: { dfs.nameservices: "live,backup" } }
timeline:
  - { expect: { cluster: whole } }
  - { fault: kill, process: each DFSZKFailoverController of backup }
  - { expect: { cluster: led } }`;
  expect(await failureText(text)).toMatch(/no DFSZKFailoverController is active on n3, n4/);
});

test('workloads work in the nameservice that their URI names', async () => {
  const entries = ['append', 'names', 'reads'].map(
    (kind) => `${kind}: { workload: hdfs-ha/${kind}, host: c1, path: "hdfs://n2:8020/${kind}" }`,
  );
  const text = `${CLUSTER}
workloads: { ${entries} }
timeline: [{ fault: kill, process: NameNode, host: n1 }, { wait: 3s }]
eventually:
  - { hdfs: "hdfs://backup/append", contains: c1/ }
  - { hdfs: "hdfs://backup/names/c1", directory: true }
  - { measure: reads.acknowledged, is: at least 2 }
  - { measure: append.lost, is: 0 }
  - { measure: names.lost, is: 0 }`;
  expect(await failureText(text)).toBeUndefined();
});

test('commands ask the NameNode of their URI', async () => {
  const text = `${CLUSTER}
timeline:
  - { host: c1, run: "echo tea | hdfs dfs -put - hdfs://n2:8020/f" }
  - { host: c1, run: "hdfs fsck hdfs://n2:8020/f", expect: { contains: "'/f' is HEALTHY" } }
  - { fault: kill, process: NameNode, host: n1 }
  - { host: c1, run: "hdfs dfsadmin -fs hdfs://n2:8020 -fetchImage /tmp" }
  - { host: c1, run: "hdfs dfsadmin -fs hdfs://n2:8020 -report", expect: { contains: Live datanodes (1) } }
  - { host: c1, run: "curl -sL 'n2:9870/webhdfs/v1/f?op=OPEN'", expect: tea }`;
  expect(await failureText(text)).toBeUndefined();
});

test('a DataNode no longer waits for a nameservice that it was told to leave', async () => {
  const text = `${CLUSTER}
timeline:
  - { fault: partition, between: [d1, n2] }
  - { fault: restart, process: DataNode }
  - { wait: 15s }
  - { configure: hdfs-site.xml, host: d1, set: { dfs.nameservices: live } }
  - { host: d1, run: "hdfs dfsadmin -refreshNamenodes d1:9867" }
  - { expect: { role: DataNode, host: d1, is: serving, ready: true }, within: 5s }`;
  expect(await failureText(text)).toBeUndefined();
});

test('the check `hdfs` follows the mount table of ViewFS', async () => {
  const table = 'fs.viewfs.mounttable.all';
  const keys = `fs.defaultFS: "viewfs://all", ${table}.link./data: "hdfs://n2:8020/kept", ${table}.linkFallback: "hdfs://n1:8020/"`;
  const text = `${CLUSTER.replace('c1: {}', `c1: { conf: { core-site.xml: { ${keys} } } }`)}
timeline:
  - { host: d1, run: "hdfs dfs -mkdir -p hdfs://n2:8020/kept/a hdfs://n1:8020/data/b hdfs://n1:8020/database" }
  - expect:
      - { hdfs: /data/a, directory: true }
      - { hdfs: /data/b, exists: false }
      - { hdfs: /database, directory: true }
  - { configure: core-site.xml, host: c1, set: { fs.defaultFS: "hdfs://n2:8020" } }
  - { expect: { hdfs: /data/a, directory: true } }`;
  expect(await failureText(text)).toMatch(/the mount table of c1 has changed/);
});
