/** Commands for the master's clean-up of old WALs, archived store files and the dead server list. */

import { isTrue } from '../arguments.ts';
import { ANY_NUMBER, type CommandGroup } from '../command.ts';
import { printAnswer } from '../results.ts';
import { rubyToString, type Value } from '../ruby/values.ts';

export const cleaners: CommandGroup = {
  cleaner_chore_run: {
    about:
      'Delete old logs and store files now, not at the next interval. Files that a snapshot needs stay.\nReturns whether none are left.',
    examples: ['cleaner_chore_run'],
    run: (shell) => shell.ask((master) => master.runCleaners({})),
  },
  cleaner_chore_switch: {
    takes: [1, 1],
    about: 'Switch the deletion of old files on or off. Returns what it was.',
    examples: ['cleaner_chore_switch false'],
    run: (shell, value) =>
      printAnswer(shell, (master) => master.switchCleaners({ enabled: isTrue(value) })),
  },
  cleaner_chore_enabled: {
    about: 'Tell whether the master deletes old files.',
    examples: ['cleaner_chore_enabled'],
    run: (shell) => printAnswer(shell, (master) => master.areCleanersEnabled({})),
  },
  clear_deadservers: {
    takes: [0, ANY_NUMBER],
    about: 'Forget dead RegionServers that will not come back, all or these.',
    examples: ['clear_deadservers', "clear_deadservers 'm3,16020,1700000000000'"],
    async run(shell, ...given) {
      const { deadServers } = await shell.clusterStatus();
      const named = (given.flat() as Value[]).map(rubyToString);
      const serverNames = named.length > 0 ? named : deadServers;
      const left = await shell.ask((master) => master.clearDeadServers({ serverNames }));
      if (left.length === 0) shell.console.row('true');
      else {
        shell.console.row('Some dead server clear failed');
        shell.console.row('SERVERNAME');
        shell.console.list(left);
      }
      return left;
    },
  },
};
