/**
 * Implements `quorate assess`: reads the input, runs the assessment, and writes the requested outputs.
 *
 * `--against` names either a saved report (`oldReport`) or the old configuration (`oldFiles`), which is then assessed
 * too. In both cases the command reports a comparison, and gives no advice.
 */

import { resolve } from 'node:path';
import type { Command } from 'commander';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { checkOutputDirectory, writeOutputDirectory } from '../../../core/base/output/directory.ts';
import { openOutput } from '../../../core/base/output/outputs.ts';
import { compact } from '../../../core/base/util/lists.ts';
import { TRIAL_UPTIME } from '../../../core/scenario/uptime.ts';
import { assess } from '../../../features/assess/assess.ts';
import { compareAssessments } from '../../../features/assess/comparison/against.ts';
import { withCurrentPlaceholders } from '../../../features/assess/comparison/old-placeholders.ts';
import { withCodes } from '../../../features/assess/comparison/old-wording.ts';
import {
  type AcceptedRisk,
  type GivenLimit,
  resolveLimits,
  waitBeyond,
  waitBeyondRisks,
} from '../../../features/assess/comparison/policy.ts';
import { comparisonDocument } from '../../../features/assess/report/against.ts';
import { assessmentDocument } from '../../../features/assess/report/document.ts';
import { deployedServices } from '../../../features/assess/scope.ts';
import { recordSources } from '../../../features/changes/source-record.ts';
import { defaultJobs, inlineSize } from '../../../features/run/pool/default-jobs.ts';
import { RunPool } from '../../../features/run/pool/run-pool.ts';
import { writtenStages } from '../../../features/trials/cluster-files.ts';
import { TrialRunner } from '../../../features/trials/runner.ts';
import { requireSessions } from '../../../features/trials/sessions.ts';
import { resolveStartTimes, type StartTimes } from '../../../features/trials/start-times.ts';
import { openStoredRuns } from '../../../features/trials/stored-runs.ts';
import type { UserCluster } from '../../../features/trials/target.ts';
import { SIGNAL_EXIT } from '../../../report/exit-code.ts';
import { SecretMask } from '../../../report/redaction/secret-mask.ts';
import { pluralize } from '../../../report/text/units.ts';
import type { RunFlags } from '../../flags/run-flags.ts';
import { ignoreConfiguredReporters } from '../../flags/selection-flags.ts';
import { CommandOutput } from '../../output/command-output.ts';
import { type DocumentFlags, maskedDocument, openDocument } from '../../output/documents.ts';
import { ProgressBar } from '../../output/progress-bar.ts';
import type { NameFilter } from '../../selection/filters.ts';
import { SignalHandler } from '../../signal-handler.ts';
import { readSourceArgument } from '../../source-argument.ts';
import { findObjectionsToFiles, findObjectionsToReport, type OutOfScope } from './objections.ts';
import { checkComparable, readOldReport, uptimeOfReport } from './old-report.ts';
import { buildPatchFile } from './patch.ts';
import { showProgress } from './progress.ts';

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

/** The default of `--wait`. Exceeds the 16 minutes or so that TCP takes to give up on an unresponsive host. */
const DEFAULT_WAIT_MS = 1_200_000;
/** Caps the default number of threads, since each takes about 300 MB. */
export const MAX_JOBS = 8;

export async function assessCommand(
  path: string,
  urls: readonly string[],
  flags: AssessFlags,
  command: Command,
): Promise<number> {
  const target = await readSourceArgument([path, ...urls], flags, flags.against);
  if ('problems' in target)
    return new CommandOutput(flags.color).rejectFiles(target, { hidesValues: true });

  requireSessions(target.cluster, flags.session);
  const oldReport = flags.against === undefined ? undefined : readOldReport(flags.against);
  const oldFiles =
    flags.against === undefined || oldReport
      ? undefined
      : await readSourceArgument([flags.against], flags, path);
  if (oldFiles && 'problems' in oldFiles)
    return new CommandOutput(flags.color).rejectFiles(oldFiles, { hidesValues: true });
  if (target.isFallback && oldFiles && !oldFiles.isFallback)
    throw new QuorateError('assess/only-a-copy', { path, old: flags.against!, copy: target.path });

  const startTimes = resolveStartTimes(target.cluster.model, flags.startup ?? {});
  const given = [...(flags.limits ?? []), ...(flags.limit ?? [])];
  const limits = resolveLimits(given, deployedServices(target.cluster));
  const defaultWaitMs = DEFAULT_WAIT_MS + Math.max(0, ...Object.values(startTimes));
  if (flags.out !== undefined) checkOutputDirectory(flags.out);

  const root = resolve(flags.out ?? 'assessment');
  const output = ignoreConfiguredReporters(command, flags);
  const hasJson = output.reporter?.some(({ name }) => name === 'json') ?? false;
  const sizes = compact([target, oldFiles]).map(({ cluster }) => inlineSize(cluster.model));
  const jobs = flags.jobs ?? defaultJobs({ sizes, maxJobs: MAX_JOBS });
  const waitMs = waitBeyond(limits, flags.wait === undefined ? defaultWaitMs : flags.wait / 1_000);

  // Both sides must use the same wait, and an old report may predate an accepted risk that would extend it.
  const keepsWait = oldReport && waitBeyond(oldReport, oldReport.waitMs) === waitMs;
  const options = {
    ...limits,
    waitMs: keepsWait ? waitMs : waitBeyondRisks(flags.acceptedRisks ?? [], waitMs),
    sessionsMs: flags.session,
    seed: flags.seed ?? oldReport?.seed ?? 1,
    uptime: oldReport ? uptimeOfReport(oldReport) : (target.cluster.model.uptime ?? TRIAL_UPTIME),
    startTimes,
    jobs,
    only: flags.only,
    allHosts: flags.allHosts ?? false,
    allowsUnsafe: flags.allowUnsafe ?? false,
    givesAdvice: flags.advice !== false && flags.against === undefined,
    isQuick: flags.quick ?? false,
    measuresMargins: flags.margins ?? false,
    measuresPauses: flags.patch !== undefined || flags.margins === true || hasJson,
    checksAll: flags.patch !== undefined,
    checksBlocked: flags.out !== undefined || hasJson,
    isInterrupted: (): boolean => interruption.signal !== undefined,
  };
  const notes = oldReport ? checkComparable(flags.against!, oldReport, options) : [];

  if (oldReport)
    notes.push(
      'A report stores only part of its source files. Pass the old files to evaluate all differences and simulate the rollout.',
    );

  const report = openDocument(output);
  const writePatch = flags.patch === undefined ? undefined : openOutput(flags.patch);
  const pool = new RunPool(jobs, 'inline');
  const interruption = new SignalHandler(() => pool.stopAll());
  const store = flags.cache === false ? undefined : openStoredRuns();
  const bar = new ProgressBar({
    get finishedRuns() {
      return pool.finishedRuns + (store?.hits ?? 0);
    },
  });

  const run = (user: UserCluster, acceptedRisks: readonly AcceptedRisk[] = []) =>
    assess(
      user,
      { pool, root, record: [], store },
      { ...options, acceptedRisks },
      showProgress(bar, user.cluster, flags.color),
    );

  const runBoth = async () => {
    const ofOldFiles = oldFiles && (await run(oldFiles));
    const found = await run(target, flags.acceptedRisks);

    // The user's own scripts may have secrets, so their runs stay out of the record and the store.
    const sources =
      (hasJson || oldReport) && (await recordSources(target, new TrialRunner(pool, '', root)));
    const assessment = { ...found.assessment, ...(sources && { sources }) };
    const next = { files: target, assessment };
    const context = {
      pool,
      root,
      record: [],
      store,
      startTimes,
      accepted: flags.accept ?? {},
      outOfScope: flags.outOfScope,
    };

    const stored =
      oldReport && withCodes(withCurrentPlaceholders(oldReport, assessment), assessment);
    const judged = ofOldFiles
      ? await findObjectionsToFiles(
          { files: oldFiles, assessment: ofOldFiles.assessment },
          next,
          context,
        )
      : stored && sources && (await findObjectionsToReport(stored, next, sources, context));
    return { old: stored ?? ofOldFiles?.assessment, assessed: { ...found, assessment }, judged };
  };

  const { old, assessed, judged } = await runBoth().finally(() => {
    if (store?.hits)
      bar.print(
        ` ${store.hits} of ${pluralize(store.hits + pool.finishedRuns, 'run')} used a cached result`,
      );
    store?.trim();
    bar.close();
    return pool.close();
  });
  const { assessment } = assessed;
  const comparison =
    old &&
    compareAssessments(old, assessment, {
      path: flags.against!,
      notes,
      ...judged,
      accepted: flags.accept,
    });

  const whole = assessmentDocument(assessed, target, root);
  const document = comparison ? comparisonDocument(comparison, assessment, whole) : whole;
  const mask = new SecretMask(writtenStages(target.cluster));
  await report(maskedDocument(document, mask));
  if (flags.out !== undefined)
    writeOutputDirectory(flags.out, mask.inReplayedFiles(assessed.files));

  if (interruption.signal) {
    if (writePatch)
      process.stderr.write('No patch was written, because the run was interrupted.\n');
    return SIGNAL_EXIT[interruption.signal];
  }

  const edits = assessment.changes.flatMap(({ set }) => set);
  writePatch?.(await buildPatchFile(target, edits));
  return document.status === 'pass' ? 0 : 1;
}
