/** `quorate troubles`: explains known error messages, and names the exercises about them. */

import type { AddCommand } from '../command.ts';

const EXAMPLES = `
Examples:
  $ quorate troubles                        list all known errors
  $ quorate troubles Incompatible clusterIDs in /data
  $ quorate troubles namenode.log zkfc.log  find known errors, earliest first
  $ journalctl -u zookeeper | quorate troubles
`;

export const addTroubles: AddCommand = (program, lazy) =>
  program
    .command('troubles')
    .description('explain a ZooKeeper or Hadoop error message, or the errors in a log')
    .argument(
      '[message...]',
      'all or part of a message, or log files; - for stdin (default: list all)',
    )
    .option('--json', 'print a JSON array')
    .addHelpText('after', EXAMPLES)
    .action(lazy(async () => (await import('./action.ts')).troublesCommand));
