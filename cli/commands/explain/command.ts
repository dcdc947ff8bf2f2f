/** `quorate explain`: shows what a scenario or cluster expands to, without running it. */

import { nameOption, paramOption, softwareOption } from '../../flags/selection-flags.ts';
import type { AddCommand } from '../command.ts';

const EXAMPLES = `
Examples:
  $ quorate explain clusters/zk-ensemble/lab.yaml
  $ quorate explain clusters/zk-ensemble/cluster.yaml --host m1
  $ quorate explain lab.yaml --param pause=5s --json
`;

export const addExplain: AddCommand = (program, lazy) =>
  program
    .command('explain')
    .description('show the expanded steps and configuration of scenarios and clusters')
    .argument('<paths...>', 'scenario or cluster files')
    .option(
      '--host <name>',
      'show only this host: its roles, its files, and where each property is set',
    )
    .addOption(nameOption())
    .addOption(paramOption())
    .addOption(softwareOption())
    .option('--json', 'print a JSON array')
    .addHelpText('after', EXAMPLES)
    .action(lazy(async () => (await import('./action.ts')).explainCommand));
