/** `quorate list`: lists scenarios with their locations and tags. */

import { nameOption, paramOption, tagOption } from '../../flags/selection-flags.ts';
import type { AddCommand } from '../command.ts';

const EXAMPLES = `
Examples:
  $ quorate list clusters
  $ quorate list clusters --tag disks
  $ quorate list clusters --json
`;

export const addList: AddCommand = (program, lazy) =>
  program
    .command('list')
    .description('list scenarios')
    .argument('[paths...]', 'scenario files, directories or globs (default: the current directory)')
    .addOption(nameOption())
    .addOption(tagOption())
    .addOption(paramOption())
    .option('--json', 'print a JSON array')
    .addHelpText('after', EXAMPLES)
    .action(lazy(async () => (await import('./action.ts')).listCommand));
