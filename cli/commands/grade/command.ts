/** `quorate grade`: grades the answers to an exercise or a course. */

import { readDuration } from '../../../features/config/values.ts';
import { readJobs } from '../../flags/values.ts';
import type { AddCommand } from '../command.ts';

const EXAMPLES = `
Each file in the directory is one submission: a file saved with \`:save\` or from
the web UI, or a list of commands. When grading a course, the path of a command
list must contain the exercise name. Grades do not affect the exit status.

Examples:
  $ quorate grade hdfs-quota answers --csv grades.csv
  $ quorate grade week3.yaml answers --html grades.html
      write an HTML report that links to each submission
`;

export const addGrade: AddCommand = (program, lazy) =>
  program
    .command('grade')
    .description('grade exercise submissions')
    .argument(
      '<exercise>',
      'the name of a built-in exercise, a scenario with `exercise`, or a course',
    )
    .argument('<answers>', 'a directory of submissions, or a single submission')
    .option('--csv <file>', 'write a CSV file with one row per submission')
    .option('--html <file>', 'write an HTML report with the scores and a link to each run')
    .option(
      '-j, --jobs <n>',
      'how many submissions to grade in parallel (default: one per core; fewer with limited memory)',
      readJobs,
    )
    .option(
      '--timeout <duration>',
      'the CPU time limit per submission (default: 30s)',
      readDuration,
    )
    .addHelpText('after', EXAMPLES)
    .action(lazy(async () => (await import('./action.ts')).gradeCommand));
