/** `quorate plugins`: lists the plugins and what each provides. */

import type { AddCommand } from '../command.ts';

const EXAMPLES = `
Examples:
  $ quorate plugins
      list the built-in plugins and any that clusters in this directory load
  $ quorate plugins zookeeper
      show one plugin's roles, faults, options and events
  $ quorate plugins lab.yaml --json
`;

export const addPlugins: AddCommand = (program, lazy) =>
  program
    .command('plugins')
    .description('show plugins and what they define')
    .argument(
      '[names or paths...]',
      'plugins to show in detail, or files, directories or globs with clusters that load plugins',
    )
    .option('--json', 'print a JSON array')
    .addHelpText('after', EXAMPLES)
    .action(lazy(async () => (await import('./action.ts')).pluginsCommand));
