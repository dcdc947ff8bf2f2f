/** Commands that show or test what is at a path. */

import { illegalArgument } from '../../../../../core/stdlib/java/index.ts';
import { exceptionOf, globPattern, JAVA } from '../../../../hadoop-common/api.ts';
import { ecPolicyName } from '../../../erasure/policies.ts';
import type { FileStatus } from '../../../protocols/client-protocol.ts';
import type { FsCommand, FsInvocation } from '../command.ts';
import { parseOptions } from '../command-format.ts';
import { binaryPrefix, dateTime, permissionText } from '../format.ts';
import type { PathData } from '../path-data.ts';
import { mayAccess } from '../permission.ts';

const UNPRINTABLE = /[^\x20-\x7e]/g;

export const ls: FsCommand = {
  min: 0,
  flags: ['C', 'd', 'h', 'q', 'R', 't', 'S', 'r', 'u', 'e'],
  run(call) {
    const listing = new Listing(call);
    return call.walk(call.argsOr('.'), (item) => listing.printArgument(item), false);
  },
};

/** One call of `-ls`. */
class Listing {
  /** Widths only grow during a call, except that the EC policy column is sized for each directory. */
  private readonly widths = { replication: 3, owner: 0, group: 0, length: 10, policy: 0 };
  private readonly isRecursive: boolean;

  constructor(private readonly call: FsInvocation) {
    this.isRecursive = call.has('R') && !call.has('d');
  }

  async printArgument(item: PathData): Promise<void> {
    const { call } = this;
    if (!item.isDirectory || call.has('d')) return this.printItems([item]);

    const children = await item.children();
    const hasHeader = children.length > 0 && !this.isRecursive && !call.has('C');
    if (hasHeader) call.sys.print(`Found ${children.length} items`);
    return this.printItems(children);
  }

  private printItems(items: readonly PathData[]): Promise<void> {
    const { call } = this;
    this.fitWidths(items);
    const sorted = items.toSorted((a, b) =>
      call.has('r') ? this.compare(b, a) : this.compare(a, b),
    );

    return call.visit(sorted, async (item, status) => {
      const path = call.has('q') ? item.text.replace(UNPRINTABLE, '?') : item.text;
      call.sys.print(call.has('C') ? path : `${this.formatColumns(status)} ${path}`);
      if (this.isRecursive && item.isDirectory) await this.printItems(await item.children());
    });
  }

  private fitWidths(items: readonly PathData[]): void {
    const { widths } = this;
    widths.policy = 0;

    for (const { status } of items) {
      for (const column of ['replication', 'owner', 'group', 'length'] as const) {
        widths[column] = Math.max(widths[column], String(status![column]).length);
      }
      widths.policy = Math.max(widths.policy, ecPolicyName(status!).length);
    }
  }

  private compare(a: PathData, b: PathData): number {
    if (this.call.has('t')) return this.timeOf(b.status!) - this.timeOf(a.status!);
    if (this.call.has('S')) return b.status!.length - a.status!.length;
    return Number(a.path > b.path) - Number(a.path < b.path);
  }

  private formatColumns(status: FileStatus): string {
    const { call, widths } = this;
    const replication = status.isDirectory ? '-' : String(status.replication);
    const length = call.has('h') ? binaryPrefix(status.length, '', 1) : String(status.length);
    const timeToTheMinute = dateTime(this.timeOf(status)).slice(0, 16);

    const columns = [
      formatMode(status) + replication.padStart(widths.replication),
      status.owner.padEnd(widths.owner),
      status.group.padEnd(widths.group),
      this.formatPolicy(status) + length.padStart(widths.length),
      timeToTheMinute,
    ];
    return columns.join(' ');
  }

  private formatPolicy(status: FileStatus): string {
    if (!this.call.has('e')) return '';
    const width = this.widths.policy;
    return ecPolicyName(status).padEnd(width) + (width > 0 ? ' ' : '');
  }

  private timeOf(status: FileStatus): number {
    return this.call.has('u') ? status.accessTime : status.modificationTime;
  }
}

function formatMode({ isDirectory, permission, hasAcl }: FileStatus): string {
  return `${isDirectory ? 'd' : '-'}${permissionText(permission)}${hasAcl ? '+' : ' '}`;
}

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
