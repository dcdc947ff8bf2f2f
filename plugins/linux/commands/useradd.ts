/** useradd and groupadd: add accounts to this host. */

import type { System } from '../../../core/plugin/index.ts';
import { accountOf, findGroup, readAccounts, readGroups } from '../lib/accounts.ts';
import { command } from '../lib/command.ts';
import { CommandError, UsageError } from '../lib/errors.ts';
import { integer } from '../lib/numbers.ts';

const FIRST_ID = 1000;

const idOf = (what: string) =>
  integer((text) => new CommandError(`invalid ${what} ID '${text}'`, 3), 0, 2 ** 32 - 2);

export const useradd = command({
  name: 'useradd',
  summary: 'Adds a user to this host',
  usage: 'useradd [-mrN] [-b BASE | -d HOME] [-g GROUP] [-G GROUP,...] [-s SHELL] [-u UID] USER',
  options: {
    flags: 'mMrNU',
    values: 'bdgGscp',
    numbers: { u: idOf('user') },
    long: { 'create-home': 'm', system: 'r', home: 'd', gid: 'g', groups: 'G', shell: 's' },
  },
  main(sys, options) {
    const [name] = options.operands;
    if (name === undefined) throw new UsageError('usage: useradd [options] LOGIN', 2);
    if (accountOf(sys, name)) return sys.fail(9, `useradd: user '${name}' already exists`);

    const uid = options.number('u') ?? nextId(readAccounts(sys).map((account) => account.uid));
    const others = options.value('G')?.split(',') ?? [];
    const absent = others.find((other) => !findGroup(sys, other));
    if (absent !== undefined) return sys.fail(6, `useradd: group '${absent}' does not exist`);

    const group = options.value('g') ?? (options.has('N') ? 'users' : name);
    if (!findGroup(sys, group)) {
      if (options.value('g')) return sys.fail(6, `useradd: group '${group}' does not exist`);
      addGroup(sys, group);
    }

    const gid = findGroup(sys, group)?.gid ?? uid;
    const home = options.value('d') ?? `${options.value('b') ?? '/home'}/${name}`;
    const shell = options.value('s') ?? '/bin/bash';
    const comment = options.value('c') ?? '';
    sys.disk.append('/etc/passwd', `${name}:x:${uid}:${gid}:${comment}:${home}:${shell}\n`);
    for (const other of others) join(sys, other, name);

    if (options.has('m') && !sys.disk.exists(home)) {
      sys.disk.mkdir(home, { parents: true });
      sys.disk.chown(home, name, group);
    }
    return 0;
  },
});

export const groupadd = command({
  name: 'groupadd',
  summary: 'Adds a group to this host',
  usage: 'groupadd [-fr] [-g GID] GROUP',
  options: { flags: 'rf', numbers: { g: idOf('group') } },
  main(sys, options) {
    const [name] = options.operands;
    if (name === undefined) throw new UsageError('usage: groupadd [options] GROUP', 2);
    if (findGroup(sys, name))
      return options.has('f') ? 0 : sys.fail(9, `groupadd: group '${name}' already exists`);
    addGroup(sys, name, options.number('g'));
    return 0;
  },
});

function addGroup(
  sys: System,
  name: string,
  id = nextId(readGroups(sys).map(({ gid }) => gid)),
): void {
  sys.disk.append('/etc/group', `${name}:x:${id}:\n`);
}

function join(sys: System, group: string, user: string): void {
  const lines = sys.disk.readText('/etc/group').split('\n');
  const changed = lines.map((line) => {
    if (!line.startsWith(`${group}:`)) return line;
    return `${line}${line.endsWith(':') ? '' : ','}${user}`;
  });
  sys.disk.write('/etc/group', changed.join('\n'));
}

function nextId(used: readonly number[]): number {
  return Math.max(FIRST_ID - 1, ...used.filter((id) => id < 60_000)) + 1;
}
