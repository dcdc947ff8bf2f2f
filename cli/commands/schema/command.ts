/** `quorate schema`: prints JSON Schemas of the user's files, for editors. */

import type { AddCommand } from '../command.ts';

const EXAMPLES = `
Includes the plugins of the given or nearest cluster, or the built-in plugins if
there is none.

Examples:
  $ quorate schema scenario > scenario.schema.json
  $ quorate schema --out schemas
      write cluster.json, scenario.json and steps.json
  $ quorate schema cluster clusters/custom-role
      include that cluster's plugins

Editors with yaml-language-server use a schema if this is the first line of a
file:   # yaml-language-server: $schema=./schemas/scenario.json
`;

export const addSchema: AddCommand = (program, lazy) =>
  program
    .command('schema')
    .description('print JSON Schemas for editing cluster, scenario and steps files')
    .argument('[kind]', 'cluster, scenario or steps (default with --out: all of them)')
    .argument(
      '[paths...]',
      'files or directories whose plugins to include (default: the nearest cluster)',
    )
    .option('--out <directory>', 'write the schemas to this directory')
    .addHelpText('after', EXAMPLES)
    .action(lazy(async () => (await import('./action.ts')).schemaCommand));
