/** chmod, chown and chgrp: change the permissions, the owner and the group of files. */

import type { FileStat, System } from '../../../core/plugin/index.ts';
import { msg, reportIgnoredOptions } from '../../../core/plugin/internal.ts';
import { accountOf, groupsOf, readGroups } from '../lib/accounts.ts';
import { type Command, command, rawCommand } from '../lib/command.ts';
import { CommandError, failureOf, NotModelled, UsageError } from '../lib/errors.ts';
import { forEachPath } from '../lib/files.ts';
import { expectOperands } from '../lib/options.ts';
import { walk } from '../lib/walk.ts';

export const chmod = rawCommand({
  name: 'chmod',
  summary: 'Changes the permissions of files',
  usage: 'chmod [-R] MODE FILE...',
  main(sys, args) {
    const isRecursive = args[0] === '-R' || args[0] === '--recursive';
    const [mode, ...files] = isRecursive ? args.slice(1) : args;
    if (mode === undefined) throw new UsageError('missing operand');
    if (/^-[^rwxX]/.test(mode)) throw new NotModelled(`option ${mode}`);
    if (files.length === 0) throw new UsageError(`missing operand after ‘${mode}’`);
    const change = readMode(mode);
    return changeFiles(sys, 'chmod', files, isRecursive, (path, stat) => {
      sys.disk.chmod(path, change(stat));
    });
  },
});

const RIGHTS: Readonly<Record<string, number>> = { r: 4, w: 2, x: 1, X: 1 };
const SHIFTS: Readonly<Record<string, number>> = { u: 6, g: 3, o: 0 };

/** An octal number, or clauses such as `u+rwX,go-w`. */
function readMode(mode: string): (stat: FileStat) => number {
  if (/^[0-7]{1,4}$/.test(mode)) return () => Number.parseInt(mode, 8);

  const clauses = mode.split(',').map((clause) => {
    const found = /^([ugoa]*)([-+=])([rwxXst]*)$/.exec(clause);
    if (!found) throw new UsageError(`invalid mode: ‘${mode}’`);
    const [, who = '', operator, letters = ''] = found;
    if (/[st]/.test(letters)) throw new NotModelled(`mode ${clause}`);
    const classes = who === '' || who.includes('a') ? ['u', 'g', 'o'] : [...who];
    return { classes, operator, letters };
  });

  return (stat) => {
    let bits = stat.mode;
    for (const { classes, operator, letters } of clauses) {
      const given = letters.includes('X') && !stat.executable ? letters.replace('X', '') : letters;
      const right = [...given].reduce((sum, letter) => sum | (RIGHTS[letter] ?? 0), 0);
      for (const who of classes) {
        const shift = SHIFTS[who] ?? 0;
        if (operator === '=') bits &= ~(7 << shift);
        bits = operator === '-' ? bits & ~(right << shift) : bits | (right << shift);
      }
    }

    return bits;
  };
}

/** Calls `change` on each file, and if `isRecursive` on its descendants. @returns the exit code */
async function changeFiles(
  sys: System,
  name: string,
  files: readonly string[],
  isRecursive: boolean,
  change: (path: string, stat: FileStat) => void,
): Promise<number> {
  const attribute = name === 'chmod' ? 'permissions' : 'ownership';
  let code = 0;
  const failure = (file: string) => `${name}: cannot access '${file}'`;
  const failed = await forEachPath(sys, files, failure, (file) => {
    for (const entry of walk(sys, file, { followsStart: true, enters: () => isRecursive })) {
      // A link has no mode or owner of its own here.
      if (entry.stat.kind === 'link') continue;
      const reason = failureOf(() => change(entry.path, sys.disk.stat(entry.path)));
      if (reason)
        code = sys.fail(1, `${name}: changing ${attribute} of '${entry.name}': ${reason}`);
    }
  });
  return Math.max(code, failed);
}

type OwnerParser = (sys: System, text: string) => { owner?: string; group?: string };

function ownerCommand(name: string, usage: string, parse: OwnerParser): Command {
  return command({
    name,
    summary: name === 'chown' ? 'Changes the owner of files' : 'Changes the group of files',
    usage,
    options: { flags: 'Rvfh', long: { recursive: 'R' } },
    main(sys, options) {
      const [who = '', ...files] = expectOperands(options.operands, 2);
      reportIgnoredOptions(sys, name, options, {
        h: msg`[target-link-changes] the target of a link changes`,
        v: msg`[nothing-printed] nothing is printed`,
      });
      const { owner, group } = parse(sys, who);

      return changeFiles(sys, name, files, options.has('R'), (path, stat) => {
        sys.disk.chown(path, owner ?? stat.owner, group ?? stat.group);
      });
    },
  });
}

export const chown = ownerCommand('chown', 'chown [-R] USER[:GROUP] FILE...', (sys, text) => {
  const [user = '', group] = text.split(/[:.]/, 2);
  const account = user === '' ? undefined : accountOf(sys, user);
  if (user !== '' && !account) throw new CommandError(`invalid user: ‘${text}’`);
  if (group === '' && account) return { owner: user, group: groupsOf(sys, account)[0]?.name };
  return { owner: account?.name, group: group === undefined ? undefined : groupNamed(sys, group) };
});

export const chgrp = ownerCommand('chgrp', 'chgrp [-R] GROUP FILE...', (sys, text) => {
  return { group: groupNamed(sys, text) };
});

function groupNamed(sys: System, text: string): string {
  const found = readGroups(sys).find(({ name, gid }) => name === text || String(gid) === text);
  if (!found) throw new CommandError(`invalid group: ‘${text}’`);
  return found.name;
}
