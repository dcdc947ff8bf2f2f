/** `quorate compare`: runs scenarios in the simulation and on the real software. */

import {
  keepLogsOption,
  nameOption,
  paramOption,
  slackOption,
  softwareOption,
  tagOption,
} from '../../flags/selection-flags.ts';
import { uptimeOption } from '../../flags/uptime-flag.ts';
import type { AddCommand } from '../command.ts';

const EXAMPLES = `
Examples:
  $ quorate compare clusters/ha-hdfs/failover.yaml
  $ quorate compare my-cluster --save
      save the real outcomes in my-cluster/real/
  $ quorate compare my-cluster --saved
      compare with the saved outcomes; Java is not required

Exit status:
  0  every scenario is the same
  1  a scenario differs, or a scenario or a check was not compared
  2  invalid input, missing software, or nothing was compared
  3  an internal or plugin error, or a limit was reached
`;

export const addCompare: AddCommand = (program, lazy) =>
  program
    .command('compare')
    .description(
      'run scenarios in the simulation and on the real software, and compare the results',
    )
    .argument('[paths...]', 'scenario files, directories or globs (default: the current directory)')
    .addOption(nameOption())
    .addOption(tagOption())
    .addOption(paramOption())
    .option('--save', "save the real software's outcome as real/NAME.json, next to NAME.yaml")
    .option('--saved', 'use the saved outcomes instead of the real software')
    .addOption(uptimeOption())
    .addOption(slackOption())
    .addOption(keepLogsOption())
    .addOption(softwareOption())
    .option('--json', 'print JSON')
    .option('-v, --verbose', 'show the steps of every scenario, including command output')
    .addHelpText('after', EXAMPLES)
    .action(lazy(async () => (await import('./action.ts')).compareCommand));
