/** Reads what `quorate assess` is given: the cluster, what to compare it with, and the flags. */

import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { checkOutputDirectory } from '../../../core/base/output/directory.ts';
import { compact } from '../../../core/base/util/lists.ts';
import { TRIAL_UPTIME } from '../../../core/scenario/uptime.ts';
import type { AssessOptions } from '../../../features/assess/assess.ts';
import type { ResolvedLimits } from '../../../features/assess/comparison/policy.ts';
import {
  type AcceptedRisk,
  type GivenLimit,
  resolveLimits,
  waitBeyond,
  waitBeyondRisks,
} from '../../../features/assess/comparison/policy.ts';
import { deployedServices } from '../../../features/assess/scope.ts';
import { defaultJobs, inlineSize } from '../../../features/run/pool/default-jobs.ts';
import type { ImportProblems } from '../../../features/source-files/input.ts';
import { requireSessions } from '../../../features/trials/sessions.ts';
import { resolveStartTimes, type StartTimes } from '../../../features/trials/start-times.ts';
import type { UserCluster } from '../../../features/trials/target.ts';
import type { RunFlags } from '../../flags/run-flags.ts';
import type { DocumentFlags } from '../../output/documents.ts';
import type { NameFilter } from '../../selection/filters.ts';
import { readSourceArgument } from '../../source-argument.ts';
import type { OutOfScope } from './objections.ts';
import type { StoredReport } from './old-report.ts';
import { readOldReport, uptimeOfReport, withRestartTimesOfReport } from './old-report.ts';
import { changesUnstarted, mayNeedUnstarted, refersToUnstarted } from './unstarted.ts';

/** Durations are in microseconds. */
export interface AssessFlags extends DocumentFlags, Pick<RunFlags, 'software' | 'seed' | 'jobs'> {
  readonly limit?: readonly GivenLimit[];
  /** From the configuration file, as is `acceptedRisks`. */
  readonly limits?: readonly GivenLimit[];
  readonly acceptedRisks?: readonly AcceptedRisk[];
  readonly wait?: number;
  /** In milliseconds. */
  readonly session?: readonly number[];
  readonly startup?: StartTimes;
  readonly only?: NameFilter;
  readonly allHosts?: boolean;
  readonly allowUnsafe?: boolean;
  readonly margins?: boolean;
  readonly advice?: boolean;
  readonly quick?: boolean;
  readonly cache?: boolean;
  readonly connectTo?: readonly string[];
  readonly against?: string;
  /** The reason for each accepted difference, by its name. */
  readonly accept?: Readonly<Record<string, string>>;
  readonly outOfScope?: OutOfScope;
  readonly patch?: string;
  readonly out?: string;
}

export interface AssessInput {
  readonly target: UserCluster;
  readonly oldReport?: StoredReport;
  readonly oldFiles?: UserCluster;
}

/** The default of `--wait`. Exceeds the 16 minutes or so that TCP takes to give up on an unresponsive host. */
const DEFAULT_WAIT_MS = 1_200_000;
/** Caps the default number of threads, since each takes about 300 MB. */
const MAX_JOBS = 8;

export async function readInput(
  path: string,
  urls: readonly string[],
  flags: AssessFlags,
): Promise<AssessInput | ImportProblems> {
  const { against } = flags;
  const read = (onlyStarted: boolean) =>
    readSourceArgument([path, ...urls], { ...flags, onlyStarted }, against);
  const started = await read(true);
  if ('problems' in started) return started;

  const oldReport = against === undefined ? undefined : readOldReport(against);
  const whole = mayNeedUnstarted(started, flags) && (await read(false));
  const readOld = (old: string, onlyStarted: boolean) =>
    readSourceArgument([old], { ...flags, onlyStarted }, path);
  const oldWhole = whole && against !== undefined && !oldReport && (await readOld(against, false));

  const needsWhole =
    isCluster(whole) &&
    (refersToUnstarted(whole, started, flags, oldReport) ||
      (isCluster(oldWhole) && changesUnstarted(whole, started, oldWhole)));
  const target = needsWhole ? whole : started;

  requireSessions(target.cluster, flags.session);
  if (against === undefined) return { target };
  if (oldReport) return { target: withRestartTimesOfReport(target, oldReport), oldReport };

  const oldFiles = await readOld(against, !needsWhole);
  if ('problems' in oldFiles) return oldFiles;
  if (target.isFallback && !oldFiles.isFallback)
    throw new QuorateError('assess/only-a-copy', { path, old: against, copy: target.path });
  return { target, oldFiles };
}

function isCluster(read: UserCluster | ImportProblems | false): read is UserCluster {
  return read !== false && !('problems' in read);
}

/** Checks the flags, and fills in their defaults. */
export function resolveOptions(
  { target, oldReport, oldFiles }: AssessInput,
  flags: AssessFlags,
  hasJson: boolean,
): Omit<AssessOptions, 'acceptedRisks' | 'isInterrupted'> {
  const startTimes = resolveStartTimes(target.cluster.model, flags.startup ?? {});
  const givenLimits = [...(flags.limits ?? []), ...(flags.limit ?? [])];
  const limits = resolveLimits(givenLimits, deployedServices(target.cluster));
  if (flags.out !== undefined) checkOutputDirectory(flags.out);

  return {
    ...limits,
    waitMs: resolveWaitMs(flags, limits, startTimes, oldReport),
    sessionsMs: flags.session,
    seed: flags.seed ?? oldReport?.seed ?? 1,
    uptime: oldReport ? uptimeOfReport(oldReport) : (target.cluster.model.uptime ?? TRIAL_UPTIME),
    startTimes,
    jobs: flags.jobs ?? defaultJobsFor(compact([target, oldFiles])),
    only: flags.only,
    allHosts: flags.allHosts ?? false,
    allowsUnsafe: flags.allowUnsafe ?? false,
    givesAdvice: flags.advice !== false && flags.against === undefined,
    isQuick: flags.quick ?? false,
    measuresMargins: flags.margins ?? false,
    measuresPauses: flags.patch !== undefined || flags.margins === true || hasJson,
    checksAll: flags.patch !== undefined,
    checksBlocked: flags.out !== undefined || hasJson,
  };
}

function resolveWaitMs(
  flags: AssessFlags,
  limits: ResolvedLimits,
  startTimes: StartTimes,
  oldReport: StoredReport | undefined,
): number {
  const defaultWaitMs = DEFAULT_WAIT_MS + Math.max(0, ...Object.values(startTimes));
  const waitMs = waitBeyond(limits, flags.wait === undefined ? defaultWaitMs : flags.wait / 1_000);

  // Both sides must use the same wait, and an old report may predate an accepted risk that would extend it.
  if (oldReport && waitBeyond(oldReport, oldReport.waitMs) === waitMs) return waitMs;
  return waitBeyondRisks(flags.acceptedRisks ?? [], waitMs);
}

export function defaultJobsFor(clusters: readonly UserCluster[]): number {
  const sizes = clusters.map(({ cluster }) => inlineSize(cluster.model));
  return defaultJobs({ sizes, maxJobs: MAX_JOBS });
}
