/** Commands that show or test what is at a path. */

import { illegalArgument } from '../../../../../core/stdlib/java/index.ts';
import { exceptionOf, globPattern, JAVA } from '../../../../hadoop-common/api.ts';
import { ecPolicyName } from '../../../erasure/policies.ts';
import type { FileStatus } from '../../../protocols/client-protocol.ts';
import type { FsCommand } from '../command.ts';
import { parseOptions } from '../command-format.ts';
import { binaryPrefix, dateTime, permissionText } from '../format.ts';
import type { PathData } from '../path-data.ts';
import { mayAccess } from '../permission.ts';

/** `-ls`. Column widths only grow during a call, except that the EC policy column is sized for each directory. */
export const ls: FsCommand = {
  min: 0,
  flags: ['C', 'd', 'h', 'q', 'R', 't', 'S', 'r', 'u', 'e'],
  run(call) {
    const timeOf = (status: FileStatus) =>
      call.has('u') ? status.accessTime : status.modificationTime;
    const widths = { replication: 3, owner: 0, group: 0, length: 10, policy: 0 };
    const policyOf = (status: FileStatus) =>
      call.has('e')
        ? ecPolicyName(status).padEnd(widths.policy) + (widths.policy > 0 ? ' ' : '')
        : '';
    const columns = (status: FileStatus) =>
      [
        `${status.isDirectory ? 'd' : '-'}${permissionText(status.permission)}${status.hasAcl ? '+' : ' '}${`${status.isDirectory ? '-' : status.replication}`.padStart(widths.replication)}`,
        status.owner.padEnd(widths.owner),
        status.group.padEnd(widths.group),
        policyOf(status) +
          `${call.has('h') ? binaryPrefix(status.length, '', 1) : status.length}`.padStart(
            widths.length,
          ),
        dateTime(timeOf(status)).slice(0, 16),
      ].join(' ');
    const weight = ({ status }: PathData) => (call.has('t') ? timeOf(status!) : status!.length);
    const order = (a: PathData, b: PathData) =>
      call.has('t') || call.has('S')
        ? weight(b) - weight(a)
        : Number(a.path > b.path) - Number(a.path < b.path);
    const isDeep = call.has('R') && !call.has('d');

    const list = (items: readonly PathData[]): Promise<void> => {
      const widest = (of: (status: FileStatus) => unknown) =>
        items.reduce((most, { status }) => Math.max(most, `${of(status!)}`.length), 0);
      for (const name of ['replication', 'owner', 'group', 'length'] as const) {
        const width = widest((status) => status[name]);
        widths[name] = Math.max(widths[name], width);
      }

      widths.policy = widest(ecPolicyName);
      const sorted = items.toSorted((a, b) => (call.has('r') ? order(b, a) : order(a, b)));

      return call.visit(sorted, async (item, status) => {
        const text = call.has('q') ? item.text.replace(/[^\x20-\x7e]/g, '?') : item.text;
        call.sys.print(call.has('C') ? text : `${columns(status)} ${text}`);
        if (isDeep && item.isDirectory) await list(await item.children());
      });
    };
    const start = async (item: PathData) => {
      if (!item.isDirectory || call.has('d')) return list([item]);
      const children = await item.children();
      if (children.length > 0 && !isDeep && !call.has('C'))
        call.sys.print(`Found ${children.length} items`);
      return list(children);
    };
    return call.walk(call.argsOr('.'), start, false);
  },
};

/** Supports the tests `-name` and `-iname` and the actions `-print` and `-print0`, joined with "and". */
export const find: FsCommand = {
  // Without a path, the first word is a part of the expression and no option.
  parse: (words) => parseOptions(words[0] === '--' ? words : ['--', ...words], { min: 1 }, []),
  run(call) {
    const end = [...call.args, '-'].findIndex((word) => word.startsWith('-'));
    const words = call.args.slice(end);

    const steps: (string | ((name: string) => boolean))[] = [];
    for (let word = words.shift(); word !== undefined; word = words.shift()) {
      if (/^-print0?$/.test(word)) steps.push(word === '-print' ? '\n' : '\0');
      else if (!/^-a(nd)?$/.test(word)) steps.push(nameTest(word, words.shift()));
    }
    if (!steps.some((step) => typeof step === 'string')) steps.push('\n');

    const visit = ({ name, text }: PathData) => {
      for (const step of steps) {
        if (typeof step === 'string') call.sys.stdout.write(text + step);
        else if (!step(name)) return;
      }
    };

    return call.walk(end > 0 ? call.args.slice(0, end) : ['.'], visit, true);
  },
};

function nameTest(word: string, pattern: string | undefined): (name: string) => boolean {
  if (word !== '-name' && word !== '-iname') throw illegalArgument(`Unexpected argument: ${word}`);
  if (pattern === undefined) throw illegalArgument(`option '${word}' requires 1 argument`);
  const fold = (text: string) => (word === '-iname' ? text.toLowerCase() : text);
  const expression = globPattern(fold(pattern));
  return (name) => expression.test(fold(name));
}

export const stat: FsCommand = {
  run(call) {
    const [format = '', ...words] = call.args[0]!.includes('%') ? call.args : ['%y', ...call.args];
    return call.walk(words, ({ name }, status) => {
      const { permission, isDirectory, accessTime, modificationTime } = status;
      const fields: Readonly<Record<string, unknown>> = {
        a: permission.toString(8),
        A: permissionText(permission),
        u: status.owner,
        g: status.group,
        n: name,
        F: isDirectory ? 'directory' : 'regular file',
        b: isDirectory ? 0 : status.length,
        o: status.blockSize,
        r: status.replication,
        x: dateTime(accessTime),
        X: accessTime,
        y: dateTime(modificationTime),
        Y: modificationTime,
      };
      call.sys.print(
        format.replace(/%(.)/gs, (_, letter: string) => `${fields[letter] ?? letter}`),
      );
    });
  },
};

type PathTest = (status: FileStatus, item: PathData, user: string) => boolean | Promise<boolean>;

const TESTS: Readonly<Record<string, PathTest>> = {
  e: () => true,
  d: ({ isDirectory }) => isDirectory,
  f: ({ isDirectory }) => !isDirectory,
  s: ({ length }) => length > 0,
  z: ({ length }) => length === 0,
  w: accessTest(0o2),
  r: accessTest(0o4),
};

function accessTest(mode: number): PathTest {
  return async (status, { fs: { namenode }, path }, user) => {
    if (!namenode) return mayAccess(user, status, mode);

    const error = await exceptionOf(() => namenode.checkAccess({ src: path, mode }));
    if (!error) return true;
    if (error.javaClass === JAVA.accessControl || error.javaClass === JAVA.fileNotFound)
      return false;
    throw error;
  };
}

export const test: FsCommand = {
  max: 1,
  flags: Object.keys(TESTS),
  async run(call) {
    const [flag, ...others] = call.line.options;
    if (flag === undefined) throw illegalArgument('No test flag given');
    if (others.length > 0) throw illegalArgument('Only one test flag is allowed');
    const [item] = await call.find(call.args, 'plain');
    const holds = item?.status && (await TESTS[flag]!(item.status, item, call.context.user));
    if (!holds) call.exitCode = 1;
  },
};
