/** find: lists files below directories that meet conditions. */

import type { System } from '../../../core/plugin/index.ts';
import { rawCommand } from '../lib/command.ts';
import { CommandError, NotModelled } from '../lib/errors.ts';
import { forEachPath, type LinkStat } from '../lib/files.ts';
import { compilePattern, patternChars } from '../lib/glob.ts';
import { integer } from '../lib/numbers.ts';
import { baseName, resolvePath } from '../lib/paths.ts';
import { launch } from '../lib/relay.ts';
import { type WalkEntry, walk } from '../lib/walk.ts';

type Test = (path: string, entry: LinkStat, sys: System) => boolean;

interface Search {
  readonly tests: readonly Test[];
  readonly minDepth: number;
  readonly maxDepth: number;
  readonly end: '\n' | '\0';
  readonly deletes: boolean;
  /** `-exec … ;`, or `+` for one command with all files. */
  readonly exec: { readonly argv: readonly string[]; readonly isBatch: boolean } | undefined;
  readonly found: string[];
}

export const find = rawCommand({
  name: 'find',
  summary: 'Finds files by name, path, type or size',
  usage:
    'find [DIR]... [-name P] [-iname P] [-path P] [-type f|d|l] [-maxdepth N] [-mindepth N] [-print|-delete|-exec COMMAND {} ;|+]',
  async main(sys, args) {
    const first = args.findIndex((arg) => /^[-!(]/.test(arg));
    const roots = first < 0 ? args : args.slice(0, first);
    const search = readTests(first < 0 ? [] : args.slice(first));
    const failure = (root: string) => `find: ‘${root}’`;
    const code = await forEachPath(sys, roots.length > 0 ? roots : ['.'], failure, (root) =>
      visit(sys, root, search),
    );
    return Math.max(code, await run(sys, search));
  },
});

async function run(sys: System, { exec, found }: Search): Promise<number> {
  if (!exec) return 0;
  const withFile = (path: string) => exec.argv.map((word) => word.replaceAll('{}', path));
  const batch = exec.argv.flatMap((word) => (word === '{}' ? found : [word]));
  const commands = exec.isBatch ? (found.length > 0 ? [batch] : []) : found.map(withFile);
  let code = 0;
  for (const argv of commands) {
    const child = launch(sys, 'find', argv, { env: sys.env }, (word, why) => `‘${word}’: ${why}`);
    const status = typeof child === 'number' ? child : (await child.exited).code;
    if (exec.isBatch && status !== 0) code = 1;
  }
  return code;
}

function readTests(args: readonly string[]): Search {
  const tests: Test[] = [];
  let [minDepth, maxDepth] = [0, Infinity];
  let end: Search['end'] = '\n';
  let deletes = false;
  let negated = false;
  let exec: Search['exec'];
  const queue = [...args];
  const value = (option: string): string => {
    const next = queue.shift();
    if (next === undefined) throw new CommandError(`missing argument to \`${option}'`);
    return next;
  };
  const depth = (option: string): number => {
    const expected = `Expected a positive decimal integer argument to ${option}`;
    return integer((text) => new CommandError(`${expected}, but got ‘${text}’`))(value(option));
  };
  const add = (test: Test): void => {
    const isNegated = negated;
    tests.push((...given) => test(...given) !== isNegated);
    negated = false;
  };
  for (let option = queue.shift(); option !== undefined; option = queue.shift()) {
    if (option === '!' || option === '-not') negated = !negated;
    else if (option === '-name' || option === '-iname' || option === '-path') {
      const pattern = compilePattern(patternChars(value(option), false));
      const regex = option === '-iname' ? new RegExp(pattern.source, 'isu') : pattern;
      const isWhole = option === '-path';
      add((path) => regex.test(isWhole ? path : baseName(path)));
    } else if (option === '-type') {
      const kind = value(option);
      if (!/^[fdl]$/.test(kind)) throw new NotModelled(`-type ${kind}`);
      add((_, entry) => entry.kind[0] === kind);
    } else if (option === '-empty') {
      add((path, { kind, size }, { disk, cwd }) =>
        kind === 'directory'
          ? disk.list(resolvePath(cwd, path)).length === 0
          : kind === 'file' && size === 0,
      );
    } else if (option === '-maxdepth') maxDepth = depth(option);
    else if (option === '-mindepth') minDepth = depth(option);
    else if (option === '-print0') end = '\0';
    else if (option === '-delete') deletes = true;
    else if (option === '-exec') {
      const end = queue.findIndex(
        (word, at) => word === ';' || (word === '+' && queue[at - 1] === '{}'),
      );
      if (end < 0) throw new CommandError("missing argument to `-exec'");
      const argv = queue.splice(0, end);
      exec = { argv, isBatch: queue.shift() === '+' };
    } else if (option !== '-print' && option !== '-a') throw new NotModelled(`option ${option}`);
  }
  return { tests, minDepth, maxDepth, end, deletes, exec, found: [] };
}

function visit(sys: System, root: string, search: Search): void {
  const doomed = new Set<WalkEntry>();
  const enters = ({ depth }: WalkEntry) => depth < search.maxDepth;
  const leave = (entry: WalkEntry) => doomed.has(entry) && sys.disk.remove(entry.path);
  for (const entry of walk(sys, root, { enters, leave })) {
    const { name, stat, depth } = entry;
    if (depth < search.minDepth || !search.tests.every((test) => test(name, stat, sys))) continue;
    if (search.deletes) doomed.add(entry);
    if (search.exec) search.found.push(name);
    else if (!search.deletes) sys.stdout.write(`${name}${search.end}`);
  }
}
