/** `quorate run`: runs scenarios and reports the results. */

import { Option } from 'commander';
import { readDuration, readSeed, readSeeds } from '../../../features/config/values.ts';
import { allowCommandsOption } from '../../flags/allow-commands.ts';
import {
  junitFormatOption,
  keepLogsOption,
  nameOption,
  optionWithEnv,
  paramOption,
  reporterOption,
  slackOption,
  softwareOption,
  tagOption,
} from '../../flags/selection-flags.ts';
import { applyStrictLevel, strictLevelOption } from '../../flags/strict-level.ts';
import { uptimeOption } from '../../flags/uptime-flag.ts';
import {
  readBreakpoint,
  readJobs,
  readRetries,
  readRunBudget,
  readRunExecutor,
  readShard,
} from '../../flags/values.ts';
import type { AddCommand } from '../command.ts';

const STRICT_AND_LIMITS = 'Limits and strict mode:';

const EXAMPLES = `
Examples:
  $ quorate run clusters/zk-ensemble/lab.yaml
  $ quorate run lab.yaml:42                  run the steps up to line 42
  $ quorate run lab.yaml --break 42          open a shell before line 42
  $ quorate run lab.yaml --why               find the cause of a failure
  $ quorate run clusters -t leader --seed 7
  $ quorate run clusters -t '/^a (paused|cut-off) leader/' --bail
  $ quorate run clusters --tag disks --tag '!slow'
  $ quorate run clusters --seeds 1..20 -j 4  run each scenario with 20 seeds
  $ quorate run clusters --seeds 1..800 --shard 2/8 --reporter json=2.json
  $ quorate run clusters --reporter pretty --reporter junit=report.xml
  $ quorate run lab.yaml --trace lab.jsonl   write all events, one per line
  $ quorate run lab.yaml -u                  update the output in transcripts
  $ quorate run lab.yaml --executor real     run it on real JVMs
  $ quorate run clusters --verify-determinism

Exit status:
  0  all scenarios passed
  1  a scenario failed
  2  invalid input, or no scenario matches
  3  an internal or plugin error, or a limit was reached
  129, 130, 143  interrupted by SIGHUP, Ctrl-C or SIGTERM
`;

export const addRun: AddCommand = (program, lazy) =>
  program
    .command('run')
    .description('run scenarios')
    .argument(
      '[paths...]',
      'scenario files, directories or globs (default: the current directory); file.yaml:42 runs the steps ' +
        'up to that line',
    )
    .optionsGroup('Common options:')
    .option('-v, --verbose', 'show all output, and each failure in full')
    .addOption(nameOption())
    .addOption(
      optionWithEnv('--seed <n>', "the random seed (default: the scenario's seed, or 1)", readSeed),
    )
    .addOption(
      optionWithEnv(
        '--seeds <list>',
        'run each scenario once with each of these seeds, such as 1..20 or 1,5,9',
        readSeeds,
      ),
    )
    .option('--watch', 'rerun when a file changes or a key is pressed')
    .option('--why', 'after a failure, find the steps, properties and limits that cause it')
    .addOption(allowCommandsOption())
    .optionsGroup('Select scenarios:')
    .addOption(tagOption())
    .option('--last-failed', 'run only the scenarios that failed last time, or all if none failed')
    .option(
      '--shard <part/all>',
      'run one shard, such as 2/8, to split the work across machines; see merge-reports',
      readShard,
    )
    .option('--pass-with-no-tests', 'exit with status 0 if no scenario matches')
    .option('--replay <recording>', 'replay a recording made by `quorate serve --record`')
    .optionsGroup('Change what runs:')
    .addOption(paramOption())
    .addOption(softwareOption())
    .addOption(uptimeOption())
    .addOption(
      optionWithEnv(
        '--executor <kind>',
        'threads (one per host), inline, or real for the real software (default: threads, or ' +
          'inline with --seeds or for more than 16 hosts)',
        readRunExecutor,
      ),
    )
    .optionsGroup(STRICT_AND_LIMITS)
    .addOption(
      optionWithEnv(
        '-j, --jobs <n>',
        'how many scenarios to run in parallel (default: one per core; fewer with host threads or limited memory; up to 8 with real processes, as the load allows)',
        readJobs,
      ),
    )
    .option('--bail', 'stop after the first scenario that fails')
    .addOption(
      optionWithEnv('--timeout <duration>', 'the wall-clock time limit per scenario', readDuration),
    )
    .addOption(
      optionWithEnv(
        '--max-time <duration>',
        "the virtual time limit per scenario (default: the cluster's limits.time)",
        readDuration,
      ),
    )
    .addOption(
      new Option(
        '--strict',
        'let notes decide the verdict (the default); overrides the configuration file',
      ),
    )
    // After `--strict`, since Commander otherwise sets a default, which would hide where the value comes from.
    .option(
      '--no-strict',
      'skip the watch and let no note decide, so that a run which proves nothing can pass',
    )
    .addOption(strictLevelOption())
    .hook('preAction', applyStrictLevel)
    .optionsGroup('Debug a scenario:')
    .option(
      '--break <line>',
      'pause before the step at this line, or at the first `failure`, and open a shell',
      readBreakpoint,
    )
    .option('--pause', 'wait for Enter before each step')
    .option(
      '--why-runs <n>',
      'like --why, with at most this many runs for each failure (default: 200)',
      readRunBudget,
    )
    .option(
      '--trace <file>',
      'write all events to a file as JSON lines; {seed} in the name is replaced by the seed',
    )
    .option(
      '-u, --update',
      'update the output in transcripts and keep matching wildcards; does not change `expect`',
    )
    .option(
      '--verify-determinism',
      'run each scenario in several ways, such as inline, in threads and in a second process, ' +
        'and compare the traces',
    )
    .optionsGroup('Reports:')
    .addOption(reporterOption().env('QUORATE_REPORTER'))
    .addOption(junitFormatOption())
    .optionsGroup('Real processes:')
    .addOption(
      optionWithEnv(
        '--retry-stalled <n>',
        'repeat a run with real processes up to n times if a stall of this machine could have changed its verdict (default: 2)',
        readRetries,
      ),
    )
    .addOption(slackOption())
    .addOption(keepLogsOption())
    .optionsGroup('Options:')
    .option('--print-config', 'print all settings and where they come from, then exit')
    .addHelpText('after', EXAMPLES)
    .action(lazy(async () => (await import('./action.ts')).runCommand));
