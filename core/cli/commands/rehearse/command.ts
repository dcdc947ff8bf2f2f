/** `quorate rehearse`: simulates a planned change or a rolling restart before it is done in production. */

import {
  connectToOption,
  documentReporterOption,
  jobsOption,
  sessionOption,
  softwareOption,
  startupOption,
} from '../../flags/selection-flags.ts';
import { readAcceptance, readDuration, readSeed } from '../../flags/values.ts';
import type { AddCommand } from '../command.ts';

const EXAMPLES = `
Examples:
  $ quorate rehearse /etc/hadoop/conf
  $ quorate rehearse etc etc-new --out change
  $ quorate rehearse etc --plan restart.yaml --startup NameNode=10m

This command is experimental: check each step of its runbook by hand against
how your cluster is deployed, and try it on a staging cluster first.

Exit codes:
  0  the plan works
  1  it fails, or that is not known
  2  invalid input, or a change that cannot be planned
  3  an error in code
`;

export const addRehearse: AddCommand = (program, lazy) =>
  program
    .command('rehearse')
    .description(
      'plan a change or a rolling restart of a real cluster, and run it under load (experimental)',
    )
    .argument(
      '<old>',
      'the cluster as it is: a cluster file, configuration files or URLs, as for assess',
    )
    .argument(
      '[new...]',
      'the cluster as it shall be, or a patch of assess; without it, all daemons are restarted',
    )
    .option(
      '--plan <file>',
      'check your own procedure, a file of steps, in place of a generated one',
    )
    .option(
      '--accept <name=reason>',
      'accept a difference that is not simulated, such as -XX:+UseG1GC="runs on staging"; can be repeated',
      readAcceptance,
    )
    .option('--no-faults', 'do not inject a failure in each intermediate state')
    .option('--limit <duration>', 'the longest outage that is allowed (default: 90s)', readDuration)
    .addOption(sessionOption())
    .addOption(startupOption())
    .option('--all-hosts', 'run all workers, not only six of those that are alike')
    .option('--out <folder>', 'save the runbook with its helpers, and the runs as scenarios')
    .addOption(documentReporterOption())
    .addOption(softwareOption())
    .addOption(connectToOption())
    .option('-v, --verbose', 'also print the commands of each step, and all injected failures')
    .option('--seed <n>', 'the seed for all random values (default: 1)', readSeed)
    .addOption(jobsOption('runs execute'))
    .addHelpText('after', EXAMPLES)
    .action(lazy(async () => (await import('./action.ts')).rehearseCommand));
