/** Finds the warning about the cluster that is most closely linked to a failure. */

import { compact, maxBy, uniqueBy } from '../../../core/base/util/lists.ts';
import { hasToken } from '../../../core/base/util/tokens.ts';
import type { Registry } from '../../../core/plugin/loading/registry.ts';
import { rootPluginOf } from '../../../core/plugin/loading/reserved.ts';
import { namesInAdvice } from '../../../core/plugin/values/problem.ts';
import type { ClusterWarning, ErrorFields, Failure } from '../../../core/result/failure.ts';
import type { TimelineRun } from '../../../core/timeline/timeline-run.ts';
import { unusualEntries } from '../causes/symptoms.ts';
import { failedPrograms, pluginsBehind, pluginsOf } from '../check/failed-programs.ts';
import type { FailureContext } from '../context.ts';
import { isFailedCheck } from '../failure-kinds.ts';
import { brokenDaemons, endsAtCause } from '../failure-queries.ts';

type Findings = ErrorFields & Pick<Failure, 'outages' | 'daemons' | 'causes'>;

interface Suspect {
  readonly host: string;
  readonly role: string;
}

interface FailedPrograms {
  /** The errors and warnings that the failed programs have logged or printed. */
  readonly errors: string;
  readonly ownPlugins: readonly string[];
  /** The plugins of the failed programs, and the plugins that those depend on. */
  readonly plugins: ReadonlySet<string>;
  /** True if no fault, edit or logged error explains the failure. */
  readonly areUnexplained: boolean;
}

/**
 * The kinds of evidence for a warning, the weakest first.
 *
 * - `stops-service`: the mistake is known to stop the failed service, and nothing else explains the failure.
 * - `quoted`: the mistake is known to stop a service, and an error contains a name from the warning.
 * - `symptom`: an error contains one of the `symptoms` that the warning's advice declares.
 */
const LINKS = ['stops-service', 'quoted', 'symptom'] as const;
/** A property, an address, a path or a variable. Plain words occur in logs by chance. */
const DISTINCTIVE = /\w[._:/]\w/;

export async function linkedWarning(
  findings: Findings,
  context: FailureContext,
): Promise<ClusterWarning | undefined> {
  const { scenario, registry } = context.timelineRun;
  const { clusterWarnings = [] } = scenario;
  if (clusterWarnings.length === 0 || !isFailedCheck(context.draft)) return undefined;

  const failed = await readFailedPrograms(findings, context);
  const linked = clusterWarnings
    .map((warning) => ({ warning, rank: rankOf(warning, failed, registry) }))
    .filter(({ rank }) => rank > 0);

  return maxBy(linked, ({ rank }) => rank)?.warning;
}

async function readFailedPrograms(
  findings: Findings,
  context: FailureContext,
): Promise<FailedPrograms> {
  const { draft, timelineRun, hostRecords, command } = context;
  const { scenario, registry, faultState } = timelineRun;

  const suspects = suspectsOf(findings).filter(({ role }) => registry.roles.has(role));
  const programs = [...failedPrograms(draft, scenario), ...suspects.map(({ role }) => role)];
  const logEntries = await readUnusualEntries(suspects, context);

  return {
    errors: [...logEntries, ...quotedErrors(findings, context)].join('\n'),
    ownPlugins: pluginsOf(programs, registry),
    plugins: command ? allPlugins(registry) : pluginsBehind(programs, registry, hostRecords.usage),
    areUnexplained: faultState.injected.size === 0 && !isExplained(findings, timelineRun),
  };
}

async function readUnusualEntries(
  suspects: readonly Suspect[],
  { timelineRun, hostRecords }: FailureContext,
): Promise<string[]> {
  const entries: string[] = [];
  for (const { host, role } of suspects) {
    const log = await hostRecords.readLog({
      lane: timelineRun.timeline.laneOf(host),
      program: role,
    });
    entries.push(...unusualEntries(log, hostRecords).map(([, text]) => text));
  }
  return entries;
}

/**
 * Whether the failure has an explanation without any cluster warning. A daemon's error counts only after the setup,
 * because during startup it may be a symptom of the very mistake that a warning describes.
 */
function isExplained(findings: Findings, { steps }: TimelineRun): boolean {
  if (endsAtCause(findings)) return true;

  const hasStarted = steps.every(({ setup, passed }) => !setup || passed);
  return hasStarted && brokenDaemons(findings).some(({ error }) => error);
}

/** The daemons in the chain of causes, those with an error, and those that have killed another. */
function suspectsOf(findings: Findings): Suspect[] {
  const broken = brokenDaemons(findings);
  const suspects = [
    ...findings.causes.map(({ host, process: role }) => ({ host, role })),
    ...broken.filter(({ error }) => error),
    ...broken.flatMap(({ ending }) => ending?.sender?.daemon ?? []),
  ];
  return uniqueBy(suspects, ({ host, role }) => `${host} ${role}`);
}

function quotedErrors(
  { said = [], daemonErrors = [], log, childLog, outages = [] }: Findings,
  { timelineRun, command }: FailureContext,
): string[] {
  // The error of a workload that has exited appears only in the quoted log.
  const workloadLog = timelineRun.workloads.failedProcesses.length > 0 ? log : undefined;
  const otherErrors = compact([
    command?.error?.text,
    ...[...said, ...daemonErrors].map(({ sentence }) => sentence),
    ...outages.flatMap((outage) => [outage.said, ...(outage.saidFurther ?? [])]),
    ...(childLog?.lines ?? []),
  ]);

  return [...(workloadLog?.lines ?? []), ...otherErrors];
}

/** Any service can be behind the error of a command, even one that the command never got to call. */
function allPlugins({ plugins }: Registry): ReadonlySet<string> {
  return new Set(plugins.map(({ name }) => name));
}

/** Ranks a warning by the strength of its evidence; 0 means none. On a tie, a warning about the failed service wins. */
function rankOf(warning: ClusterWarning, failed: FailedPrograms, registry: Registry): number {
  const plugin = registry.advice.get(warning.code)?.plugin ?? '';
  if (!failed.plugins.has(plugin) && !failed.plugins.has(rootPluginOf(plugin))) return 0;
  const isOwn = failed.ownPlugins.includes(plugin);
  const link = linkOf(warning, failed, registry);
  if (link === undefined || (link === 'stops-service' && !isOwn)) return 0;
  // `+ 1` keeps the weakest evidence above 0, and doubling it lets `isOwn` break only ties.
  return 2 * (LINKS.indexOf(link) + 1) + Number(isOwn);
}

function linkOf(
  warning: ClusterWarning,
  { errors, areUnexplained }: FailedPrograms,
  { advice, configurationFiles }: Registry,
): (typeof LINKS)[number] | undefined {
  const { stopsService, needsLog, symptoms } = advice.get(warning.code)!.definition;
  if (symptoms?.some((part) => errors.includes(part))) return 'symptom';
  if (!stopsService) return undefined;
  const isQuoted = (text: string) =>
    DISTINCTIVE.test(text) && !configurationFiles.has(text) && hasToken(errors, text);
  if (namesInAdvice(warning).some(isQuoted)) return 'quoted';
  return areUnexplained && !needsLog && !symptoms ? 'stops-service' : undefined;
}
