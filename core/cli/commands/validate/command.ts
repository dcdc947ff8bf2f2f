/** `quorate validate`: reads and checks scenarios and clusters without running them. */

import { paramOption, reporterOption } from '../../flags/selection-flags.ts';
import type { AddCommand } from '../command.ts';
import type { ValidateFlags } from './action.ts';

const EXAMPLES = `
Examples:
  $ quorate validate clusters
  $ quorate validate clusters/zk-ensemble/cluster.yaml --reporter json
`;

export const addValidate: AddCommand = (program, context) => {
  return program
    .command('validate')
    .description('check scenario and cluster files without running them')
    .argument('[paths...]', 'files, folders or globs (default: the current folder)')
    .addOption(paramOption())
    .addOption(reporterOption())
    .addHelpText('after', EXAMPLES)
    .action(async (paths: string[], flags: ValidateFlags) => {
      const { validateCommand } = await import('./action.ts');
      context.end(await validateCommand(paths, flags, context.version));
    });
};
