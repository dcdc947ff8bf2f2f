/** `quorate explore`: searches for failures that take several faults. */

import { Option } from 'commander';
import { readDuration, readSeed } from '../../../features/config/values.ts';
import { allowCommandsOption } from '../../flags/allow-commands.ts';
import {
  documentReporterOption,
  jobsOption,
  junitFormatOption,
  softwareOption,
} from '../../flags/selection-flags.ts';
import { readParam, readRuns, readShard } from '../../flags/values.ts';
import type { AddCommand } from '../command.ts';

const EXAMPLES = `
Examples:
  $ quorate explore cluster.yaml
  $ quorate explore cluster.yaml --for 5m --reporter html=explored.html
  $ quorate explore etcd.yaml --allow-commands --for 10m
  $ quorate explore storms.yaml --runs 8000 --shard 1/8 --reporter json=1.json

Exit status:
  0  no findings, or only accepted ones
  1  at least one finding (FAIL), or an inconclusive search (UNKNOWN)
  2  invalid input
  3  an internal or plugin error
`;

export const addExplore: AddCommand = (program, lazy) =>
  program
    .command('explore')
    .description('run random fault schedules (storms), and save each failure as a small scenario')
    .argument('<file>', 'a cluster file, or a scenario with an optional `nemesis` section')
    .option(
      '--runs <n>',
      'how many storms to run after the opening (default: 100; 500 for your own roles; 20 for real processes; no limit with --for)',
      readRuns,
    )
    .option('--for <duration>', 'stop starting new storms after this long', readDuration)
    .option('--out <directory>', 'where to save findings (default: findings)')
    .addOption(allowCommandsOption())
    .option('--bail', 'stop at the first finding')
    .addOption(new Option('--opening', 'the default').hideHelp())
    .option('--no-opening', 'skip the opening, which tries single faults')
    .option('--vary', 'also vary the configuration properties that plugins suggest')
    .option('--unguided', 'generate each storm at random, instead of building on earlier ones')
    .option(
      '--verify-determinism',
      'rerun every twentieth storm with host threads, and compare the traces',
    )
    .addOption(documentReporterOption())
    .addOption(junitFormatOption())
    .option('--param <name=value>', 'set a scenario parameter; can be repeated', readParam)
    .addOption(softwareOption())
    .option('--seed <n>', 'the seed used to generate storms (default: 1)', readSeed)
    .option(
      '--shard <i/n>',
      "run this machine's share of the storms; see `merge-reports`",
      readShard,
    )
    .addOption(
      jobsOption(
        'storms run',
        'one per core, or fewer with limited memory; 8 for real storms that run side by side',
      ),
    )
    .addOption(new Option('--side-by-side', 'the default').hideHelp())
    .option('-v, --verbose', 'print the steps of each storm and the full report')
    .addHelpText('after', EXAMPLES)
    .action(lazy(async () => (await import('./action.ts')).exploreCommand));
