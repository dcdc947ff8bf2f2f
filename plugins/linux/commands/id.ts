/** id, groups and whoami: the user of a process, and its groups. */

import type { System } from '../../../core/plugin/index.ts';
import { type Account, accountOf, type Group, groupsOf } from '../lib/accounts.ts';
import { command } from '../lib/command.ts';
import { CommandError, UsageError } from '../lib/errors.ts';
import { expectOperands } from '../lib/options.ts';

export const id = command({
  name: 'id',
  summary: 'Prints a user and its groups',
  usage: 'id [-u | -g | -G] [-n] [USER]',
  options: {
    flags: 'ugGn',
    long: { user: 'u', group: 'g', groups: 'G', name: 'n' },
  },
  main(sys, options) {
    const { account, groups } = lookUpUser(sys, options.operands[0]);
    const letter = ['u', 'g', 'G'].find((flag) => options.has(flag));
    if (options.has('n') && letter === undefined) {
      throw new UsageError('printing only names or real IDs requires -u, -g, or -G');
    }

    const [primary] = groups;
    const text = ({ name, gid }: Group): string => (options.has('n') ? name : String(gid));

    if (letter === 'u') sys.print(options.has('n') ? account.name : String(account.uid));
    else if (letter === 'g') sys.print(primary ? text(primary) : '');
    else if (letter === 'G') sys.print(groups.map(text).join(' '));
    else {
      const all = groups.map(({ name, gid }) => `${gid}(${name})`);
      sys.print(`uid=${account.uid}(${account.name}) gid=${all[0]} groups=${all.join(',')}`);
    }
  },
});

export const groups = command({
  name: 'groups',
  summary: "Prints a user's groups",
  usage: 'groups [USER]',
  main(sys, { operands }) {
    const [name] = operands;
    const names = lookUpUser(sys, name).groups.map((group) => group.name);
    sys.print(`${name === undefined ? '' : `${name} : `}${names.join(' ')}`);
  },
});

export const whoami = command({
  name: 'whoami',
  summary: 'Prints the current user name',
  usage: 'whoami',
  main(sys, { operands }) {
    expectOperands(operands, 0, 0);
    sys.print(sys.user);
  },
});

function lookUpUser(sys: System, name = sys.user): { account: Account; groups: readonly Group[] } {
  const account = accountOf(sys, name);
  if (!account) throw new CommandError(`‘${name}’: no such user`);
  return { account, groups: groupsOf(sys, account) };
}
