/**
 * The commands and options that older Hadoop releases lack. Of the lines 2.8, 2.9 and 3.0, only the last patch release
 * was read.
 */

import {
  assumeBackport,
  isVersionInRange,
  launchContextOf,
  msg,
  releaseLine,
  reportUsageError,
} from '../../../core/plugin/internal.ts';
import { FAILED } from '../tool/generic-options.ts';
import { NESTED } from './hadoop-2.ts';
import { complain, type HadoopScript } from './hadoop-config.ts';

type Rejection = (words: readonly string[]) => { readonly code: number; readonly line: string };

interface Additions {
  /** How an older release fails, without its usage text. If undefined, the command runs, with a note. */
  readonly rejection?: Rejection;
  /**
   * By the first release that has them, after those that got them as a backport: `3.1.3 3.2.1`. A call matches an entry
   * if it has all of its words, in order. `''` is the whole program.
   */
  readonly addedIn: Readonly<Record<string, readonly string[]>>;
}

const byAdmin: Rejection = ([command = '']) => ({
  code: FAILED,
  line: `${command.slice(1)}: Unknown command`,
});

const byFsShell: Rejection = ([command, option]) => ({
  code: FAILED,
  line: option ? `${command}: Illegal option ${option}` : `${command}: Unknown command`,
});

const byFsck: Rejection = ([option]) => ({
  code: FAILED,
  line: `fsck: Illegal option '${option}'`,
});

const byGetConf: Rejection = () => ({
  code: FAILED,
  line: 'hdfs getconf is utility for getting configuration information from the config file.',
});

const byYarn: Rejection = ([option]) => ({
  code: 1,
  line: `Exception in thread "main" org.apache.commons.cli.UnrecognizedOptionException: Unrecognized option: ${option}`,
});

const optionsOf = (command: string, ...options: string[]) =>
  options.map((option) => `${command} ${option}`);

/** By the simple name of the main class. */
const ADDITIONS: Readonly<Record<string, readonly Additions[]>> = {
  FsShell: [
    {
      rejection: byFsShell,
      addedIn: {
        '2.8': [
          ...optionsOf('-ls', '-C', '-S', '-q', '-r', '-t', '-u'),
          ...optionsOf('-count', '-t', '-u', '-v', '-x'),
          ...optionsOf('-test', '-r', '-w'),
          '-copyFromLocal -d',
          '-copyToLocal -f',
          '-cp -d',
          '-du -x',
          '-get -f',
          '-getmerge -skip-empty-file',
          '-put -d',
          '-rm -safely',
        ],
        '3.0': ['-copyFromLocal -t', '-count -e', '-du -v', '-ls -e'],
        '3.1': ['-head'],
        '3.1.2': ['-touch'],
        '3.1.3 3.2.1': ['-tail -s'],
        '3.1.4 3.2.1': ['-expunge -immediate'],
        '3.2.2 3.3.1': ['-put -t'],
        '3.2.3 3.3.2': [
          ...['-copyToLocal', '-cp', '-get'].flatMap((command) => optionsOf(command, '-q', '-t')),
          '-copyFromLocal -q',
          '-put -q',
        ],
        '3.3': ['-expunge -fs'],
        '3.3.1': ['-concat', '-count -s'],
      },
    },
    { addedIn: { '3.3': ['-checksum -v'], '3.3.6': ['-appendToFile -n'] } },
  ],
  DFSAdmin: [
    {
      rejection: byAdmin,
      addedIn: {
        '2.8': ['-evictWriters', '-getBalancerBandwidth', '-listOpenFiles'],
        '2.9': ['-getVolumeReport'],
        '3.1.1': ['-upgrade'],
      },
    },
    {
      addedIn: {
        '2.8': ['-reconfig properties', '-safemode forceExit'],
        '2.9': ['-reconfig namenode', '-report -enteringmaintenance', '-report -inmaintenance'],
        '3.0': [
          '-saveNamespace -beforeShutdown',
          ...optionsOf('-listOpenFiles', '-blockingDecommission', '-path'),
        ],
        '3.1.4 3.2.2': ['-triggerBlockReport -namenode'],
        '3.3.5': ['-reconfig livenodes', '-report -slownodes'],
      },
    },
  ],
  DFSHAAdmin: [
    {
      rejection: byAdmin,
      addedIn: { '2.8': ['-getAllServiceState'], '2.10 3.1.3 3.2.1': ['-transitionToObserver'] },
    },
  ],
  DFSck: [
    {
      rejection: byFsck,
      addedIn: {
        '2.8': ['-replicaDetails', '-upgradedomains'],
        '2.9': ['-maintenance'],
        '3.0': ['-showprogress'],
        '3.3': ['-replicate'],
      },
    },
  ],
  Balancer: [
    {
      addedIn: {
        '2.7.4': ['-runDuringUpgrade'],
        '2.8': ['-blockpools', '-source'],
        '3.3': ['-asService'],
      },
    },
  ],
  DebugAdmin: [{ addedIn: { '2.8': ['computeMeta', 'verifyMeta'], '3.2.3 3.3.2': ['verifyEC'] } }],
  ECAdmin: [{ addedIn: { '3.0': [''], '3.2.2': ['-verifyClusterSetup'] } }],
  GetConf: [{ rejection: byGetConf, addedIn: { '3.1': ['-journalNodes', '-journalnodes'] } }],
  StoragePolicyAdmin: [
    { addedIn: { '2.8': ['-unsetStoragePolicy'], '3.2': ['-satisfyStoragePolicy'] } },
  ],
  RMAdminCLI: [
    {
      rejection: byAdmin,
      addedIn: {
        '2.8': [
          '-getAllServiceState',
          '-refreshClusterMaxPriority',
          '-refreshNodesResources',
          '-updateNodeResource',
        ],
      },
    },
    { addedIn: { '2.8': optionsOf('-refreshNodes', '-g', '-graceful') } },
  ],
  ApplicationCLI: [
    {
      rejection: byYarn,
      addedIn: {
        '2.8': ['-appId', '-fail', '-signal', '-updatePriority'],
        '2.9': ['-appTags', '-changeQueue', '-updateLifetime'],
      },
    },
  ],
  NodeCLI: [{ rejection: byYarn, addedIn: { '2.8': ['-showDetails'] } }],
  LogsCLI: [
    {
      addedIn: {
        '2.8': ['-am', '-out', '-size'],
        '2.9': [
          '-list_nodes',
          '-log_files',
          '-log_files_pattern',
          '-show_application_log_info',
          '-show_container_log_info',
        ],
      },
    },
  ],
  JobClient: [
    { addedIn: { '2.8': optionsOf('-history', '-format', '-outfile'), '2.9': ['-config'] } },
  ],
};

/**
 * The modelled subcommands that the scripts of 2.7 lack. `ApplicationCLI` knows `app` in 3.1.4, but not in 3.0.3. The
 * others are taken to have come with the new scripts of 3.0.
 */
const SUBCOMMAND_ADDED_IN: Readonly<Record<string, string>> = {
  'hadoop kerbname': '3.0',
  'mapred streaming': '3.0',
  'mapred version': '3.0',
  'yarn app': '3.1',
};

/** Rejects or notes what the release lacks. Returns the exit code if the call is rejected. */
export function checkAgainstRelease(
  script: HadoopScript,
  program: string,
  args: readonly string[],
): number | undefined {
  const { sys } = script;
  const version = sys.release.versions.hadoop;
  // Our own steps and scripts stand for whatever the release has in their place.
  if (version === undefined || launchContextOf(sys).isGenerated || sys.argv.includes(NESTED))
    return undefined;

  const subcommand = `${script.name} ${script.args[0]}`;
  const firstLine = SUBCOMMAND_ADDED_IN[subcommand];
  if (firstLine && isVersionInRange(version, { before: firstLine }))
    noteLater(script, version, subcommand);

  for (const { addedIn, rejection } of ADDITIONS[program] ?? []) {
    const words = Object.entries(addedIn)
      .filter(([firstReleases]) => !hasAddition(version, firstReleases.split(' ')))
      .flatMap(([, entries]) => entries.map((entry) => entry.split(' ').filter(Boolean)))
      .find((entry) => hasInOrder(args, entry));
    if (!words) continue;

    if (rejection && !sys.release.isVendorBuild) {
      const { code, line } = rejection(words);
      reportUsageError(sys);
      complain(sys, line);
      return code;
    }

    noteLater(script, version, [...new Set([script.name, script.args[0], ...words])].join(' '));
  }
  return undefined;
}

function hasAddition(version: string, firstReleases: readonly string[]): boolean {
  const firstOfLine = firstReleases.find((first) => releaseLine(first) === releaseLine(version));
  // A line without a patch number stands for its last release.
  if (firstOfLine && version === releaseLine(version)) return true;

  return isVersionInRange(version, { since: firstOfLine ?? firstReleases.at(-1) });
}

function noteLater({ sys }: HadoopScript, version: string, command: string): void {
  if (assumeBackport(sys, command)) return;

  sys.caveat({
    notModelled: command,
    what: msg`[ran-as-in-later-release] Hadoop ${version} does not have it, but it ran as in later releases`,
    isLenient: true,
  });
}

function hasInOrder(args: readonly string[], [word, ...rest]: readonly string[]): boolean {
  if (word === undefined) return true;

  const at = args.indexOf(word);
  return at >= 0 && hasInOrder(args.slice(at + 1), rest);
}
