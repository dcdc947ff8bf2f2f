/** `quorate ui`: shows a cluster and its runs in the browser. */

import { Option } from 'commander';
import { readPort } from '../../flags/values.ts';
import type { AddCommand } from '../command.ts';

const EXAMPLES = `
Examples:
  $ quorate ui
      show all scenarios in this directory
  $ quorate ui lab.yaml --open
      open one scenario in a new browser tab
  $ quorate ui labs --export site
      export a static site that runs the scenarios without installing Quorate

The server listens on 127.0.0.1 and is accessible only through the printed link.
Press Ctrl-C to stop it. See also \`quorate run --reporter html=FILE\`, which
writes an HTML report that replays its runs.
`;

export const addUi: AddCommand = (program, lazy) =>
  program
    .command('ui')
    .description('show and run scenarios in the browser')
    .argument('[file]', 'a scenario, a cluster, a course, or a directory containing them', '.')
    .option('--port <port>', 'the port to listen on (default: a free port)', readPort)
    .option('--open', 'open the web UI in your browser')
    .addOption(
      new Option('--export <directory>', 'export the web UI as a static site and exit').conflicts([
        'port',
        'open',
      ]),
    )
    .option('--homework', 'with --export: omit exercise explanations and solutions')
    .addHelpText('after', EXAMPLES)
    .action(lazy(async () => (await import('./action.ts')).uiCommand));
