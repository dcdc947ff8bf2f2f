/** The quota commands of zkCli.sh: setquota, listquota, delquota. */

import type { CommandLine } from '../../../core/java/index.ts';
import {
  is,
  limitsPath,
  OPEN_ACL,
  QUOTA_LIMITS,
  QUOTA_ROOT,
  statsPath,
  type ZooKeeper,
} from '../platform.ts';
import { CliError } from './cli-error.ts';
import { type CliCommand, type CliContext, pathOf } from './command.ts';
import { type QuotaKey, StatsTrack } from './quota-nodes.ts';
import { visitSubTree } from './tree-walk.ts';

const KEYS: Readonly<Record<string, QuotaKey>> = {
  n: 'count',
  b: 'bytes',
  N: 'countHardLimit',
  B: 'byteHardLimit',
};

export const setquota: CliCommand = {
  name: 'setquota',
  usage: '-n|-b|-N|-B val path',
  // The message about a missing option quotes these words.
  options: {
    '-n <arg>': 'num soft quota',
    '-b <arg>': 'bytes soft quota',
    '-N <arg>': 'num hard quota',
    '-B <arg>': 'bytes hard quota',
  },
  choice: 'required',
  arity: 2,
  async run(context, options) {
    const path = pathOf(options);
    if (path.startsWith(QUOTA_ROOT)) {
      context.err.write(`cannot set a quota under the path: ${QUOTA_ROOT}\n`);
      return;
    }
    const wanted = wantedLimit(options);
    if (typeof wanted === 'string') {
      context.err.write(`${wanted}\n`);
      return;
    }
    await createQuota(context, path, wanted);
  },
};

/** `checkOptionValue`. @returns the limit to set, or the error message */
function wantedLimit(options: CommandLine): readonly [QuotaKey, bigint] | string {
  const letter = Object.keys(KEYS).find((one) => options.has(one)) ?? 'n';
  const text = options.get(letter) ?? '';
  const isCount = letter.toLowerCase() === 'n';
  const value = /^[+-]?\d+$/.test(text) ? BigInt(text) : undefined;
  const most = isCount ? 2n ** 31n : 2n ** 63n;
  if (value === undefined || value >= most || value < -most) {
    return 'NumberFormatException happens when parsing the option value';
  }
  if (isCount && value <= 0n) return 'the num quota must be greater than zero';
  if (value < 0n) return 'the bytes quota must be greater than or equal to zero';
  return [KEYS[letter] ?? 'count', value];
}

async function createQuota(
  { zk, out }: CliContext,
  path: string,
  [key, limit]: readonly [QuotaKey, bigint],
): Promise<void> {
  if ((await zk.exists(path)) === undefined) throw new CliError(`${path} does not exist.`);
  await checkChildren(zk, path);
  await checkParents(zk, path);
  await createParents(zk, path);
  const has = (await zk.exists(limitsPath(path))) !== undefined;
  const limits = new StatsTrack(has ? (await zk.getData(limitsPath(path))).text : '');
  if (!has) for (const each of Object.values(KEYS)) limits.set(each, -1n);
  limits.set(key, limit);
  if (!has) {
    await zk.create(limitsPath(path), `${limits}`);
    await zk.create(statsPath(path), 'count=0,bytes=0');
  }
  const usage = new StatsTrack((await zk.getData(statsPath(path))).text);
  for (const [what, hard] of [
    ['count', 'countHardLimit'],
    ['bytes', 'byteHardLimit'],
  ] as const) {
    const used = usage.get(what);
    const isShort = [what, hard].some((one) => limits.get(one) > -1n && limits.get(one) < used);
    if (isShort) {
      const text = `the ${what} quota you create is less than the existing ${what}`;
      out.write(`[Warning]: ${text}:${used}\n`);
    }
  }
  if (has) await zk.setData(limitsPath(path), `${limits}`);
}

/** No node below may have a quota. */
async function checkChildren(zk: ZooKeeper, path: string): Promise<void> {
  const root = QUOTA_ROOT + path;
  try {
    await visitSubTree(zk, root, false, async (node) => {
      const children = await childrenOf(zk, node);
      if (node === root || !children.includes(QUOTA_LIMITS)) return;
      const other = node.slice(QUOTA_ROOT.length);
      throw new CliError(`${path} has a child ${other} which has a quota`);
    });
  } catch (error) {
    if (!is(error, 'noNode')) throw error;
  }
}

/** No node above may have a quota. */
async function checkParents(zk: ZooKeeper, path: string): Promise<void> {
  const names = path.split('/').slice(1, -1);
  let node = QUOTA_ROOT;
  for (const name of names) {
    node += `/${name}`;
    const children = await childrenOf(zk, node);
    if (children.length === 0) return;
    if (!children.includes(QUOTA_LIMITS)) continue;
    throw new CliError(`${path} has a parent ${node.slice(QUOTA_ROOT.length)} which has a quota`);
  }
}

async function childrenOf(zk: ZooKeeper, path: string): Promise<readonly string[]> {
  try {
    return (await zk.getChildren(path)).children;
  } catch (error) {
    if (is(error, 'noNode')) return [];
    throw error;
  }
}

async function createParents(zk: ZooKeeper, path: string): Promise<void> {
  let node = QUOTA_ROOT;
  for (const name of path.split('/').slice(1)) {
    node += `/${name}`;
    if ((await zk.exists(node)) !== undefined) continue;
    try {
      await zk.create(node, null, { acl: OPEN_ACL });
    } catch (error) {
      if (!is(error, 'nodeExists')) throw error;
    }
  }
}

export const listquota: CliCommand = {
  name: 'listquota',
  usage: 'path',
  options: [],
  arity: 2,
  async run({ zk, out, err }, options) {
    const path = pathOf(options);
    err.write(`absolute path is ${limitsPath(path)}\n`);
    try {
      const limits = await zk.getData(limitsPath(path));
      const usage = await zk.getData(statsPath(path));
      out.write(`Output quota for ${path} ${new StatsTrack(limits.text)}\n`);
      out.write(`Output stat for ${path} ${new StatsTrack(usage.text)}\n`);
    } catch (error) {
      if (!is(error, 'noNode')) throw error;
      err.write(`quota for ${path} does not exist.\n`);
    }
  },
};

export const delquota: CliCommand = {
  name: 'delquota',
  usage: '[-n|-b|-N|-B] path',
  options: ['-n', '-b', '-N', '-B'],
  choice: 'optional',
  arity: 2,
  async run({ zk, out, err }, options) {
    const path = pathOf(options);
    try {
      if ((await zk.exists(limitsPath(path))) === undefined) {
        out.write(`Quota does not exist for ${path}\n`);
        return;
      }
      const limits = new StatsTrack((await zk.getData(limitsPath(path))).text);
      const letter = Object.keys(KEYS).find((one) => options.has(one));
      if (letter === undefined) return await deleteQuota(zk, path);
      limits.set(KEYS[letter] as QuotaKey, -1n);
      await zk.setData(limitsPath(path), `${limits}`);
    } catch (error) {
      if (!is(error, 'noNode')) throw error;
      err.write(`quota for ${path} does not exist.\n`);
    }
  },
};

/** Deletes limits and statistics, then all ancestors without children (`trimProcQuotas`). */
async function deleteQuota(zk: ZooKeeper, path: string): Promise<void> {
  for (const child of await childrenOf(zk, QUOTA_ROOT + path)) {
    await zk.delete(`${QUOTA_ROOT + path}/${child}`);
  }
  for (let node = QUOTA_ROOT + path; node !== QUOTA_ROOT; node = parentOf(node)) {
    if ((await childrenOf(zk, node)).length > 0) return;
    await zk.delete(node);
  }
}

const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/'));
