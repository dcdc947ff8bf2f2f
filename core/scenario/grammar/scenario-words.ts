/** The keys of a scenario file, in their usual order. */

import { t } from '../../plugin/values/types.ts';
import { exerciseType } from '../validate/exercise.ts';
import { goalsType } from '../validate/goals.ts';
import { seedLimitsType } from '../validate/seed-limits.ts';
import { WHENEVER_EXAMPLE, wheneverType } from '../validate/whenever.ts';
import { bindings } from '../verbs/let.ts';
import { continuousChecks, plainText, skipReason, textList } from './value-types.ts';
import type { Keywords } from './word.ts';

export const SCENARIO_KEYWORDS = {
  name: {
    about: 'The title shown in reports. Defaults to the file name',
    takes: plainText,
    example: 'name: the followers elect another leader',
  },
  note: {
    about: 'A description to print in the report',
    takes: plainText,
    example: 'note: the standby has read all edits by now',
  },
  tags: {
    about: 'Tags for selecting scenarios with `--tag`',
    takes: textList,
    example: 'tags: [slow, disks]',
  },
  cluster: {
    about:
      'The cluster: a name such as `quorate/hdfs-ha`, the path to a cluster file, or a map that extends or defines a cluster',
    takes: 'cluster',
    example: 'cluster: { extends: quorate/zookeeper, hosts: { c2: {} } }',
  },
  start: {
    about:
      "The stage that the cluster is in when the timeline starts. The report collapses the steps that lead up to it. A program's `formed-by` changes the default",
    takes: 'stage',
    example: 'start: bare',
    default: 'running',
  },
  uptime: {
    about:
      'How long the running cluster idles before custom stages, workloads and the timeline start. The seed picks a value from the range; the default is `35s..5m35s`, and `--uptime` overrides it',
    takes: t.durationRange(),
    example: 'uptime: 1m..10m',
  },
  seed: {
    about: 'The seed for all random choices. `--seed` overrides it',
    takes: t.int({ min: 0 }),
    example: 'seed: 7',
    default: '1',
  },
  skip: {
    about: 'Skips the scenario, and gives the reason',
    takes: skipReason,
    example: 'skip: waits for the observers of the next release',
  },
  params: {
    about: 'Parameters to set with `--param name=value` and reference as `${{ params.name }}`',
    takes: 'params',
    example: 'params: { cut: { type: duration, default: 90s } }',
  },
  matrix: {
    about:
      'Creates one scenario for each combination of these values. Reference them as `${{ matrix.name }}`',
    takes: 'matrix',
    example: 'matrix: { hit: [pause, kill], n: [3, 5] }',
  },
  let: {
    about: 'Names for selectors or strings, bound before the timeline starts',
    takes: bindings,
    example: 'let: { old: leader QuorumPeerMain, lock: /lock }',
  },
  workloads: {
    about:
      'Clients that run, and are measured, throughout the timeline. With `slow-after: 90s`, a workload that is not stalled waits four times as long between operations once another workload has been stalled for 90 s. With `slow-when-quiet: 30s`, it waits at least 5 s between operations once no step has begun, and no daemon has entered a new state, for 30 s. Both make long outages cheaper to simulate, but lower `ops` and `rate`, and lengthen `longest-gap`',
    takes: 'workloads',
    example: 'workloads: { counters: { workload: zookeeper/counters, host: c1 } }',
  },
  timeline: {
    about: 'The steps, which run in order',
    takes: 'steps',
    example: 'timeline: [{ host: m1, run: jps }]',
  },
  always: {
    about: 'Must hold throughout the timeline',
    takes: continuousChecks,
    example: 'always: { count: leader QuorumPeerMain, is: at most 1 }',
  },
  never: {
    about: 'Must not hold at any point in the timeline',
    takes: continuousChecks,
    example: 'never: { event: zookeeper/session-expired }',
  },
  whenever: {
    about:
      'Each time `when` becomes true during the timeline, `then` must become true before `within` expires',
    takes: wheneverType,
    example: WHENEVER_EXAMPLE,
  },
  eventually: {
    about:
      'Must hold at the end of the timeline: checks, commands (`{ host, run, expect }`), shared files (`use`), or the `goal`s of an exercise',
    takes: goalsType,
    example: 'eventually: { znode: /config, is: alice }',
  },
  sometimes: {
    about: 'Must hold at least once, in at least one run of a sweep over seeds',
    takes: continuousChecks,
    example: 'sometimes: { event: zookeeper/truncated }',
  },
  'over-seeds': {
    about: 'Limits on metrics across all seeds in `--seeds`, checked after the last run',
    takes: seedLimitsType,
    example:
      'over-seeds: { measure: zookeeper.without-leader, median: at most 1s, most: at most 13s }',
  },
  without: {
    about:
      "Invariants to disable and notes to waive, each with a reason. `zookeeper/*` matches all of that plugin's invariants",
    takes: 'exceptions',
    example: 'without: { invariant: zookeeper/agreement, because: the test breaks it }',
  },
  nemesis: {
    about:
      'The rules for the fault schedules (storms) that `quorate explore` runs after the timeline',
    takes: 'nemesis',
    example: 'nemesis: { except: clock, spare: majority of QuorumPeerMain }',
  },
  exercise: {
    about:
      'A task for a learner, who takes over at the step marked `as: fix` and must make `eventually` hold',
    takes: exerciseType,
    example: 'exercise: { task: The DataNodes serve again, hints: Read the log of a DataNode }',
  },
  fails: {
    about: 'The expected cause of failure. Any other result, including a pass, fails the scenario',
    takes: 'fails',
    example: 'fails: { by: scheduler/one-run-per-job }',
  },
} as const satisfies Keywords;

/** The options that every workload takes. */
const PACE_OPTIONS = {
  'slow-after': t.duration({
    about: 'pause four times as long while only other workloads have been stalled for this time',
    positive: true,
    optional: true,
  }),
  'slow-when-quiet': t.duration({
    about:
      'pause at least 5 s while no step has begun, and no daemon has entered a new state, for this time',
    positive: true,
    optional: true,
  }),
};

/** A plugin may have declared `slow-when-quiet` before it was built in, and then keeps its own option. */
export function withPaceOptions<Options extends object>(own: Options) {
  const all = { ...own, ...PACE_OPTIONS };
  return 'slow-when-quiet' in own
    ? ({ ...all, 'slow-when-quiet': own['slow-when-quiet'] } as typeof all)
    : all;
}
