/** `quorate init`: creates the first files of a project or plugin. */

import { Option } from 'commander';
import { connectToOption } from '../flags/selection-flags.ts';
import type { AddCommand } from './command.ts';

const EXAMPLES = `
Existing files are not overwritten.

Examples:
  $ quorate init
      create a cluster and a scenario in the current directory
  $ quorate init labs
      create them in labs/
  $ quorate init --cluster hbase
      start from an HBase cluster
  $ quorate init --cluster etcd
      test a failover of real etcd processes, as a start for your own service
  $ quorate init --compose compose.yaml
      test the services of a Compose file, which run from their images
  $ quorate init --compose compose.yaml --read 'GET http://api/orders' \\
      --write 'POST http://api/orders {"ref": \${{ value }}}'
      also test how your application copes with a fault of each service
  $ quorate init --conf etc
      import the cluster configured in etc/, and create a scenario that reboots
      its masters one at a time
  $ quorate init --plugin scheduler
      create the TypeScript package quorate-plugin-scheduler, with a role,
      a command, a fault, checks, scenarios and tests
  $ quorate init --plugin catalog --template service
      create a service that uses ZooKeeper for elections and HDFS for storage
`;

export const addInit: AddCommand = (program, lazy) =>
  program
    .command('init')
    .description('create a new project or plugin')
    .argument(
      '[directory]',
      'the output directory (default: the current directory, or quorate-plugin-<name> for a plugin)',
    )
    .option(
      '--conf <source>',
      "import a cluster from its configuration directory, or from a running daemon's URL; URLs can be repeated",
      (text: string, earlier?: string) => (earlier?.includes('://') ? `${earlier},${text}` : text),
    )
    .addOption(
      new Option(
        '--compose <file>',
        'create tests for the real services of a Compose file; Hadoop and HBase are imported as with --conf',
      ).conflicts(['conf', 'cluster', 'plugin', 'template', 'connectTo']),
    )
    .option(
      '--write <request>',
      'with --compose: a request that stores the number ${{ value }} in the application, as METHOD URL BODY',
    )
    .option(
      '--read <request>',
      'with --compose: a request that returns all stored numbers; without --write, it tests availability only',
    )
    .addOption(connectToOption())
    .addOption(
      new Option(
        '--cluster <name>',
        'start from this cluster: zookeeper (the default), hdfs-ha, yarn-ha, hbase or full-stack, the last four also with -tuned; or from a real service: etcd, redis, postgres or mongodb',
      ).conflicts(['conf', 'plugin']),
    )
    .addOption(
      new Option('--plugin <name>', 'create a plugin package with this name').conflicts('conf'),
    )
    .addOption(
      new Option(
        '--template <name>',
        'with --plugin: a role with a local disk (the default), or a service on ZooKeeper and HDFS',
      )
        .choices(['role', 'service'])
        .conflicts(['conf', 'cluster']),
    )
    .addHelpText('after', EXAMPLES)
    .action(lazy(async () => (await import('../init-command.ts')).initCommand));
