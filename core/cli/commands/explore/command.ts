/** `quorate explore`: searches for failures that take several faults. */

import { documentReporterOption, jobsOption, softwareOption } from '../../flags/selection-flags.ts';
import { readDuration, readParam, readRuns, readSeed, readShard } from '../../flags/values.ts';
import type { AddCommand } from '../command.ts';

const EXAMPLES = `
Examples:
  $ quorate explore cluster.yaml
  $ quorate explore cluster.yaml --for 5m --reporter html=explored.html
  $ quorate explore storms.yaml --runs 8000 --shard 1/8 --reporter json=1.json

Exit codes:
  0  nothing was found, or only what is accepted    2  invalid input
  1  something was found                            3  an error in code
`;

export const addExplore: AddCommand = (program, lazy) =>
  program
    .command('explore')
    .description('run storms of overlapping faults, and save each failure as a small scenario')
    .argument('<file>', 'a cluster file, or a scenario, which may have a `nemesis` section')
    .option(
      '--runs <n>',
      'how many storms to run (default: 100; 500 for your own roles; no limit with --for)',
      readRuns,
    )
    .option('--for <duration>', 'start no more storms after this time', readDuration)
    .option('--out <folder>', 'where the findings are saved (default: findings)')
    .option('--bail', 'stop at the first finding')
    .option('--vary', 'also vary the keys that the plugins name')
    .option('--unguided', 'generate each storm at random, instead of building on earlier ones')
    .option(
      '--verify-determinism',
      'run every twentieth storm in threads too, and compare the traces',
    )
    .addOption(documentReporterOption())
    .option('--param <name=value>', 'set a parameter of the scenario; can be repeated', readParam)
    .addOption(softwareOption())
    .option('--seed <n>', 'the seed from which the storms are drawn (default: 1)', readSeed)
    .option(
      '--shard <i/n>',
      "run this machine's part of the storms, for `merge-reports`",
      readShard,
    )
    .addOption(jobsOption('storms run'))
    .option('-v, --verbose', 'print the steps of each storm, and the whole report')
    .addHelpText('after', EXAMPLES)
    .action(lazy(async () => (await import('./action.ts')).exploreCommand));
