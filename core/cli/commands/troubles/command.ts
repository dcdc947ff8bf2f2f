/** `quorate troubles`: explains known error messages, and names the exercises about them. */

import type { AddCommand } from '../command.ts';
import type { TroublesFlags } from './action.ts';

const TROUBLES = `
Examples:
  $ quorate troubles                                 all known messages
  $ quorate troubles Incompatible clusterIDs in /data
  $ quorate troubles "$(grep -m1 ERROR datanode.log)"
`;

export const addTroubles: AddCommand = (program, context) => {
  return program
    .command('troubles')
    .description('explain an error message of ZooKeeper or Hadoop')
    .argument('[message...]', 'the message, or a part of it (default: list all)')
    .option('--json', 'print a JSON array')
    .addHelpText('after', TROUBLES)
    .action(async (words: string[], flags: TroublesFlags) => {
      const { troublesCommand } = await import('./action.ts');
      context.end(troublesCommand(words, flags));
    });
};
