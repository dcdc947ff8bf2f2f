/** `quorate rehearse`: simulates a planned change or a rolling restart before it is done in production. */

import { readDuration, readSeed } from '../../../features/config/values.ts';
import {
  connectToOption,
  documentReporterOption,
  jobsOption,
  junitFormatOption,
  sessionOption,
  softwareOption,
  startupOption,
} from '../../flags/selection-flags.ts';
import { readAcceptance } from '../../flags/values.ts';
import type { AddCommand } from '../command.ts';

const EXAMPLES = `
Examples:
  $ quorate rehearse /etc/hadoop/conf
  $ quorate rehearse etc etc-new --out change
  $ quorate rehearse etc --plan restart.yaml --startup NameNode=10m

This command is experimental: check each step of its runbook by hand against
how your cluster is deployed, and try it on a staging cluster first.

Exit status:
  0  the plan works
  1  the plan fails, or its verdict is unknown
  2  invalid input, or a change that cannot be planned
  3  an internal or plugin error
`;

export const addRehearse: AddCommand = (program, lazy) =>
  program
    .command('rehearse')
    .description(
      'plan a change or a rolling restart of a real cluster, and simulate it under load (experimental)',
    )
    .argument(
      '<old>',
      'the current cluster: a cluster file, configuration files or URLs, as for assess',
    )
    .argument(
      '[new...]',
      'the target cluster, or a patch from assess; omit it to rehearse restarting every daemon',
    )
    .option('--plan <file>', 'check your own procedure (a steps file) instead of a generated one')
    .option(
      '--accept <name=reason>',
      'accept a difference that is not simulated, such as -XX:+UseG1GC="runs on staging"; can be repeated',
      readAcceptance,
    )
    .option('--no-faults', 'do not inject a failure in each intermediate state')
    .option('--limit <duration>', 'the longest acceptable outage (default: 90s)', readDuration)
    .addOption(sessionOption())
    .addOption(startupOption())
    .option('--all-hosts', 'simulate every worker instead of six from each group of similar ones')
    .option('--out <directory>', 'save the runbook with its helpers, and the runs as scenarios')
    .addOption(documentReporterOption())
    .addOption(junitFormatOption())
    .addOption(softwareOption())
    .addOption(connectToOption())
    .option('-v, --verbose', 'also print the commands of each step, and all injected failures')
    .option('--seed <n>', 'the random seed (default: 1)', readSeed)
    .addOption(jobsOption('runs execute'))
    .addHelpText('after', EXAMPLES)
    .action(lazy(async () => (await import('./action.ts')).rehearseCommand));
