/**
 * Runs one random operation of a session on a small shared tree, so that sessions conflict: reads,
 * writes, watches, ACLs, versions that sometimes match, temporary nodes and a quota.
 */

import type { Random } from '../../../core/plugin/index.ts';
import { type Acl, type Client, type MultiOp, OPEN_ACL } from '../../../core/plugin/zookeeper.ts';

type Action = (zk: Client, random: Random, root: string) => Promise<unknown>;

const NAMES = ['a', 'b', 'c'];
/** The name of the node with a quota. */
const LIMITED = 'c';

/** A random node of the first or the second level. */
function randomPath(random: Random, root: string): string {
  const first = `${root}/${random.pick(NAMES)}`;
  return random.chance(500_000) ? first : `${first}/${random.pick(NAMES)}`;
}

/** Mostly any version, sometimes a specific one that may be outdated. */
const randomVersion = (random: Random): number => (random.chance(700_000) ? -1 : random.int(0, 5));

/** Random data that identifies its write. */
const randomData = (random: Random): string =>
  `${random.int(0, 999_999)}`.padStart(random.int(1, 40));

/** A new watcher each time, so that the client registers each watch separately. */
const newWatcher = () => () => {};
const maybeWatch = (random: Random) => (random.chance(600_000) ? newWatcher() : undefined);

const CREATOR_ACL: Acl = { perms: 31, scheme: 'auth', id: '' };
/** ACLs to choose from. They give other clients all permissions, only read, all but read, or none. */
const LISTS: readonly (readonly Acl[])[] = [
  OPEN_ACL,
  OPEN_ACL,
  [{ perms: 1, scheme: 'world', id: 'anyone' }, CREATOR_ACL],
  [{ perms: 30, scheme: 'world', id: 'anyone' }, CREATOR_ACL],
  [CREATOR_ACL],
];
const maybeAcl = (random: Random) => (random.chance(150_000) ? { acl: random.pick(LISTS) } : {});

const create: Action = (zk, random, root) =>
  zk.create(randomPath(random, root), randomData(random), {
    mode: random.pick(['persistent', 'persistent', 'ephemeral', 'ephemeral'] as const),
    ...maybeAcl(random),
  });

const createContainer: Action = async (zk, random, root) => {
  const path = `${root}/${random.pick(NAMES)}`;
  await zk.create(path, randomData(random), { mode: 'container', ...maybeAcl(random) });
  if (random.chance(500_000)) await zk.create(`${path}/${random.pick(NAMES)}`, '');
};

const createWithTtl: Action = (zk, random, root) =>
  zk.create(randomPath(random, root), randomData(random), {
    mode: 'persistentWithTtl',
    ttlMs: random.pick([300, 1_500, 4_000]),
    ...maybeAcl(random),
  });

const createSequential: Action = (zk, random, root) =>
  zk.create(`${root}/${random.pick(NAMES)}/n-`, randomData(random), {
    mode: random.pick(['ephemeralSequential', 'ephemeralSequential', 'persistentSequential']),
  });

const setData: Action = (zk, random, root) =>
  zk.setData(randomPath(random, root), randomData(random), randomVersion(random));

const setAcl: Action = (zk, random, root) =>
  zk.setACL(randomPath(random, root), random.pick(LISTS), randomVersion(random));

const getAcl: Action = (zk, random, root) => zk.getACL(randomPath(random, root));

const quotaOf = (root: string): string => `/zookeeper/quota${root}/${LIMITED}`;

const limit: Action = async (zk, random, root) => {
  const quota = quotaOf(root);
  const limits = `countHardLimit=${random.int(2, 8)},byteHardLimit=${random.int(20, 200)}`;
  await zk.ensure(quota);
  await zk.tryCreate(`${quota}/zookeeper_limits`, limits);
  await zk.tryCreate(`${quota}/zookeeper_stats`, '');
  await zk.setData(`${quota}/zookeeper_limits`, limits);
};

const getCounts: Action = (zk, _, root) => zk.getData(`${quotaOf(root)}/zookeeper_stats`);

const remove: Action = (zk, random, root) =>
  zk.delete(randomPath(random, root), randomVersion(random));

/** Deletes a random sequential node, so that sequential nodes do not accumulate. */
const removeNumbered: Action = async (zk, random, root) => {
  const parent = `${root}/${random.pick(NAMES)}`;
  const { children } = await zk.getChildren(parent);
  if (children.length > 3) await zk.delete(`${parent}/${random.pick(children)}`);
};

const multi: Action = (zk, random, root) =>
  zk.multi(Array.from({ length: random.int(1, 3) }, () => part(random, root)));

function part(random: Random, root: string): MultiOp {
  const path = randomPath(random, root);
  switch (random.int(0, 3)) {
    case 0:
      return { create: path, data: randomData(random) };
    case 1:
      return { delete: path, version: randomVersion(random) };
    case 2:
      return { check: path, version: randomVersion(random) };
    default:
      return { set: path, data: randomData(random), version: randomVersion(random) };
  }
}

const getData: Action = (zk, random, root) =>
  zk.getData(randomPath(random, root), maybeWatch(random));
const exists: Action = (zk, random, root) =>
  zk.exists(randomPath(random, root), maybeWatch(random));
const getChildren: Action = (zk, random, root) =>
  zk.getChildren(random.chance(500_000) ? root : randomPath(random, root), maybeWatch(random));

const addWatch: Action = (zk, random, root) => {
  const path = random.chance(300_000) ? root : randomPath(random, root);
  return zk.addWatch(path, random.pick(['persistent', 'recursive'] as const), newWatcher());
};

const removeWatches: Action = (zk, random, root) =>
  zk.removeAllWatches(randomPath(random, root), random.pick(['any', 'data', 'children'] as const));

const syncAndRead: Action = (zk, random, root) => {
  const path = randomPath(random, root);
  return Promise.all([zk.sync(path), zk.exists(path)]);
};

const ACTIONS: readonly Action[] = [
  ...[create, create, create, createSequential, setData, setData, setData, remove, remove],
  ...[removeNumbered, multi, multi, getData, getData, getData, exists, exists, exists],
  ...[getChildren, getChildren, syncAndRead, createContainer, createWithTtl, setAcl, getAcl],
  ...[limit, getCounts, addWatch, removeWatches],
];

/** @throws errors of the client, most of which are intended */
export async function randomOperation(zk: Client, random: Random, root: string): Promise<void> {
  await random.pick(ACTIONS)(zk, random, root);
}
