/** `quorate shell`: opens an interactive shell on a cluster. */

import type { Command } from 'commander';
import { readSeed } from '../../../features/config/values.ts';
import { allowCommandsOption } from '../../flags/allow-commands.ts';
import { SEED_HELP, tokenOption } from '../../flags/selection-flags.ts';
import { readExecutor, readParam } from '../../flags/values.ts';
import type { AddCommand } from '../command.ts';
import type { ShellFlags } from './flags.ts';

const EXAMPLES = `
Examples:
  $ quorate shell quorate/zookeeper
  $ quorate shell quorate/zookeeper --start bare --seed 7
  $ quorate shell compose.yaml --allow-commands
      start real services; \`:exec db psql\` and \`:logs db\` look inside
  $ quorate shell cluster.yaml < commands.txt
      read commands from a file, one per line
  $ quorate shell --attach http://127.0.0.1:40123
      connect to a running \`quorate serve\`

Each line runs in the current host's shell. Commands that start with a colon
control the simulation: \`:m2\` (switch hosts), \`:kill leader QuorumPeerMain\`,
\`:cut m1 from rest\`, \`:wait 5s\`, \`:roles\`, \`:why\`, \`:save lab.yaml\`. \`:help\`
lists them all. Without real services, time stops while you type.
`;

async function shell(
  file: string | undefined,
  flags: ShellFlags,
  command: Command,
): Promise<number> {
  const { attach } = flags;
  if (file !== undefined && attach !== undefined) {
    command.error('error: `--attach` cannot be used with a file');
  }
  if (attach !== undefined) return (await import('./attach.ts')).attachCommand(attach, flags);

  if (file === undefined)
    command.error(
      'error: name a cluster, such as `quorate/zookeeper` or a file, or use `--attach`',
    );
  return (await import('./action.ts')).shellCommand(file, flags);
}

export const addShell: AddCommand = (program, lazy) =>
  program
    .command('shell')
    .description('open an interactive shell on a cluster')
    .argument(
      '[file]',
      'a cluster, or a scenario that defines the cluster, the start stage and names',
    )
    .option('--start <stage>', 'the start stage, as in `start:` (default: running)')
    .option('--seed <n>', SEED_HELP, readSeed)
    .option('--param <name=value>', 'set a scenario parameter; can be repeated', readParam)
    .option('--executor <kind>', 'threads (one per host) or inline', readExecutor, 'inline')
    .addOption(allowCommandsOption())
    .option('--attach <url>', 'connect to a served cluster by its control address')
    .addOption(tokenOption('the token for the control endpoint'))
    .addHelpText('after', EXAMPLES)
    .action(lazy(async () => shell));
