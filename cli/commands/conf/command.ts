/** `quorate conf`: exports the configuration of a cluster as the files on its hosts. */

import { Argument } from 'commander';
import type { AddCommand } from '../command.ts';

const EXAMPLES = `
Writes one directory per host, with each file at the path it has on that host.
Copy the directory to a real host, or refer to it from a host's entry in a
cluster file, as in \`conf: ./out/m1\`.

Examples:
  $ quorate conf export quorate/zookeeper out
  $ rsync -a out/m1/ root@m1:/
`;

export const addConf: AddCommand = (program, lazy) =>
  program
    .command('conf')
    .description("export every host's configuration files")
    .addArgument(new Argument('<action>', 'export').choices(['export']))
    .argument('<cluster>', 'a cluster file, or a scenario that uses the cluster')
    .argument('<directory>', 'the output directory; created if it does not exist')
    .option('--force', 'overwrite existing files')
    .addHelpText('after', EXAMPLES)
    .action(lazy(async () => (await import('./action.ts')).confExportCommand));
