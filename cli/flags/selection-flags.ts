/** Flags that several subcommands share. */

import { type Command, Option } from 'commander';
import { readDuration, readVersions } from '../../features/config/values.ts';
import { readName, readTag } from '../selection/filters.ts';
import {
  readJobs,
  readJunitFormat,
  readParam,
  readReporter,
  readStartTimes,
  readToken,
} from './values.ts';

export function nameOption(): Option {
  const about =
    'select scenarios whose name contains this text or matches this /regular expression/';
  return new Option('-t, --name <text>', about).argParser(readName);
}

export function tagOption(): Option {
  const about = 'select scenarios with this tag, or without it (--tag !slow); can be repeated';
  return new Option('--tag <word>', about).argParser(readTag);
}

export function paramOption(): Option {
  const about = 'set a scenario parameter; can be repeated';
  return new Option('--param <name=value>', about).argParser(readParam);
}

export function slackOption(): Option {
  const about = 'how far a step may overrun its time limit on the real software (default: 30s)';
  return optionWithEnv('--slack <duration>', about, readDuration);
}

export function keepLogsOption(): Option {
  const about = "copy each real run's logs and histories into a new subdirectory here";
  return new Option('--keep-logs <directory>', about);
}

export function softwareOption(): Option {
  const about =
    "the release to use, such as hadoop=3.4.2; overrides the cluster's; can be repeated";
  return optionWithEnv('--software <product=version>', about, readVersions);
}

/** Creates `--jobs`. `what` completes the help text, as in "how many storms run at the same time". */
export function jobsOption(
  what: string,
  byDefault = 'one per core; fewer with limited memory',
): Option {
  const about = `how many ${what} at the same time (default: ${byDefault})`;
  return new Option('-j, --jobs <n>', about).argParser(readJobs);
}

export function startupOption(): Option {
  const about =
    'how long a daemon takes to restart with your data, such as NameNode=10m; can be repeated';
  return new Option('--startup <role=duration>', about).argParser(readStartTimes);
}

export function connectToOption(): Option {
  const about = 'reach a running daemon through a different address, as in curl; can be repeated';
  return new Option('--connect-to <host:port:to-host:to-port>', about).argParser(
    (text, earlier: readonly string[] = []) => [...earlier, text],
  );
}

/** Creates `--token`. It can also be set by `QUORATE_TOKEN`, which keeps the token out of `ps` output. */
export function tokenOption(about: string): Option {
  return new Option('--token <text>', about).env('QUORATE_TOKEN').argParser(readToken);
}

/** Creates a flag that can also be set in the environment: `--max-time` as `QUORATE_MAX_TIME`. */
export function optionWithEnv<T>(
  flags: string,
  about: string,
  read: (text: string, before: T) => T,
): Option {
  const option = new Option(flags, about).argParser(read);
  return option.env(`QUORATE_${option.name().toUpperCase().replaceAll('-', '_')}`);
}

export function reporterOption(): Option {
  const about =
    'pretty, dot, json, blob, junit, html, tap, github-actions or your own module (./mine.ts), printed ' +
    'to stdout or written to a file; can be repeated (default: pretty)';
  return new Option('--reporter <name[=file]>', about).argParser(readReporter);
}

/** `--reporter` for commands whose report is a single document. */
export function documentReporterOption(): Option {
  const about =
    'pretty, json, junit, markdown or html, printed to stdout or written to a file; can be repeated (default: pretty)';
  return new Option('--reporter <name[=file]>', about).argParser(readReporter);
}

export function junitFormatOption(): Option {
  const about =
    "full, or xunit for Jenkins' xUnit plugin (default: xunit under Jenkins, otherwise full)";
  return optionWithEnv('--junit-format <name>', about, readJunitFormat);
}

/** Drops reporters that come from a configuration file, since those apply only to `quorate run`. */
export function ignoreConfiguredReporters<F extends object>(command: Command, flags: F): F {
  const isTyped = command.getOptionValueSource('reporter') === 'cli';
  return isTyped ? flags : { ...flags, reporter: undefined };
}

export const SEED_HELP = "the random seed (default: the scenario's seed, or 1)";

/** Creates `--session`, whose value is a list of milliseconds. */
export function sessionOption(): Option {
  const about =
    'add idle ZooKeeper clients that request this session timeout, and fail if a session expires; can be repeated';
  return new Option('--session <duration>', about).argParser(
    (text, before: readonly number[] = []) => [
      ...new Set([...before, Math.ceil(readDuration(text) / 1_000)]),
    ],
  );
}
