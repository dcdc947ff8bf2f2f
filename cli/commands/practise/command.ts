/** `quorate practise`: opens a shell on the broken cluster of an exercise. */

import { Option } from 'commander';
import { readSeed } from '../../../features/config/values.ts';
import { SEED_HELP } from '../../flags/selection-flags.ts';
import type { AddCommand } from '../command.ts';

const EXAMPLES = `
Opens a shell on a broken cluster. \`:check\` shows what is still missing, and
\`:save answer.yaml\` saves your work for \`quorate grade\`.

Examples:
  $ quorate practise hdfs-incompatible-cluster-ids
  $ quorate practise my-exercise.yaml --lang zh
  $ quorate practise zk-not-running < commands.txt
      exit with status 0 if the commands solve the exercise

\`quorate troubles\` lists the exercises that come with Quorate.
`;

export const addPractise: AddCommand = (program, lazy) =>
  program
    .command('practise')
    .alias('practice')
    .description('practise repairing a broken cluster')
    .argument('<exercise>', 'the name of a built-in exercise, or a scenario with `exercise`')
    .addOption(
      new Option(
        '--lang <language>',
        'the language of the exercise (default: the system language)',
      ).choices(['en', 'zh']),
    )
    .option('--seed <n>', SEED_HELP, readSeed)
    .addHelpText('after', EXAMPLES)
    .action(lazy(async () => (await import('./action.ts')).practiseCommand));
