/** `quorate assess`: tests a cluster against each single failure, and proposes changes. */

import { Option } from 'commander';
import {
  connectToOption,
  documentReporterOption,
  jobsOption,
  sessionOption,
  softwareOption,
  startupOption,
} from '../../flags/selection-flags.ts';
import { readAcceptance, readDuration, readLimit, readSeed } from '../../flags/values.ts';
import { readName } from '../../selection/filters.ts';
import type { AddCommand } from '../command.ts';

const EXAMPLES = `
Examples:
  $ quorate assess /etc/hadoop/conf
  $ quorate assess http://namenode:9870 zk://zk1:2181
  $ quorate assess docker-compose.yml --limit 30s --limit YARN=20m
  $ quorate assess etc --patch fix.diff --reporter html=report.html
  $ quorate assess cluster.yaml --only 'loses power' --out rows

The judging of changes to Compose files and manifests is experimental: check
volumes, selectors, ports and probes by hand.

Exit codes:
  0  all failures are survived
  1  at least one is not
  2  invalid input
  3  an error in code
`;

export const addAssess: AddCommand = (program, lazy) =>
  program
    .command('assess')
    .description(
      'test the configuration of a real cluster against each single failure, and try fixes',
    )
    .argument(
      '<path>',
      'a cluster file, configuration files (a folder, a Compose file, a blueprint, …), or the URL of a running master',
    )
    .argument('[urls...]', 'further URLs of the same cluster')
    .option(
      '--limit <duration>',
      'the longest outage that is allowed; repeat it as YARN=20m for one service (default: 90s)',
      readLimit,
    )
    .option(
      '--wait <duration>',
      'how long clients may take to recover before an operator counts as needed (default: 20m)',
      readDuration,
    )
    .option(
      '--only <text>',
      'run only the failures whose name contains this text or matches this /regular expression/',
      readName,
    )
    .addOption(sessionOption())
    .addOption(
      new Option(
        '--against <path>',
        'compare with the old files (or, less thoroughly, their JSON report), and fail only for what got worse',
      ).conflicts(['patch', 'allowUnsafe', 'margins']),
    )
    .option(
      '--accept <name=reason>',
      'with --against: accept a difference whose risk the runs cannot show; can be repeated',
      readAcceptance,
    )
    .addOption(
      new Option(
        '--out-of-scope <verdict>',
        'with --against: what a change gives that is no key, Java option or host (default: unknown)',
      ).choices(['unknown', 'note']),
    )
    .addOption(startupOption())
    .option('--all-hosts', 'simulate all workers, not only six of those that are alike')
    .option(
      '--patch <file>',
      'write the changes that helped as a diff against your files, and run all failures with them',
    )
    .addOption(
      new Option(
        '--no-advice',
        'stop after the table and its causes, and search for no changes',
      ).conflicts(['patch', 'allowUnsafe']),
    )
    .option(
      '--allow-unsafe',
      'also propose changes that weaken safety, such as fencing that stops nothing',
    )
    .option(
      '--margins',
      'measure the longest pause, slowest fsync and highest packet loss that each role tolerates',
    )
    .option('--no-cache', 'neither read nor store the results of runs on disk')
    .option('--out <folder>', 'save the simulated cluster, and each row as scenarios')
    .addOption(documentReporterOption())
    .addOption(softwareOption())
    .addOption(connectToOption())
    .option('-v, --verbose', 'print all rows, explanations and notes')
    .option('--seed <n>', 'the seed for all random values (default: 1)', readSeed)
    .addOption(jobsOption('failures run'))
    .addHelpText('after', EXAMPLES)
    .action(lazy(async () => (await import('./action.ts')).assessCommand));
