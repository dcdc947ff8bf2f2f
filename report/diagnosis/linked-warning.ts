/** Finds the warning about the cluster that is most closely linked to a failure. */

import { compact, maxBy, unique, uniqueBy } from '../../core/base/util/lists.ts';
import { hasToken } from '../../core/base/util/tokens.ts';
import type { Registry } from '../../core/plugin/loading/registry.ts';
import { rootPluginOf } from '../../core/plugin/loading/reserved.ts';
import { namesInAdvice } from '../../core/plugin/values/problem.ts';
import type { ClusterWarning, Failure } from '../../core/result/failure.ts';
import type { FailureDraft } from '../../core/timeline/outcome.ts';
import type { TimelineRunner } from '../../core/timeline/timeline-runner.ts';
import { failedPrograms, pluginsBehind, pluginsOf } from './failed-programs.ts';
import { type FailedCommand, type SymptomSources, unusualEntries } from './symptoms.ts';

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
  failure: Failure,
  draft: FailureDraft,
  runner: TimelineRunner,
  sources: SymptomSources,
  command: FailedCommand | undefined,
): Promise<ClusterWarning | undefined> {
  const { scenario, registry, faultState } = runner;
  const { clusterWarnings = [] } = scenario;
  if (clusterWarnings.length === 0 || failure.exit !== 1) return undefined;

  const suspects = suspectsOf(failure).filter(({ role }) => registry.roles.has(role));
  const daemons = [...failedPrograms(draft, scenario), ...suspects.map(({ role }) => role)];
  const clients = [...(command?.programs ?? []), ...(command?.peers ?? [])];
  const programs = unique([...daemons, ...clients.map(({ program }) => program)]);

  const logs: string[] = [];
  for (const { host, role: program } of suspects) {
    const daemon = { lane: runner.timeline.laneOf(host), program };
    const log = unusualEntries(await sources.readLog(daemon), sources);
    logs.push(...log.map(([, text]) => text));
  }

  // The error of a workload that has exited appears only in the quoted log.
  if (runner.workloads.failedProcesses.length > 0) logs.push(...(failure.log?.lines ?? []));
  const failed: FailedPrograms = {
    errors: [...logs, ...quotedErrors(failure, command)].join('\n'),
    ownPlugins: pluginsOf(daemons, registry),
    plugins: command ? allPlugins(registry) : pluginsBehind(programs, registry, sources.usage),
    areUnexplained: faultState.injected.size === 0 && !isExplained(failure, runner),
  };
  const ranked = clusterWarnings.map((warning) => ({
    warning,
    rank: rankOf(warning, failed, registry),
  }));

  return maxBy(
    ranked.filter(({ rank }) => rank > 0),
    ({ rank }) => rank,
  )?.warning;
}

/**
 * Whether the failure has an explanation without any cluster warning. A daemon's error counts only after the setup,
 * because during startup it may be a symptom of the very mistake that a warning describes.
 */
function isExplained({ causes, daemons }: Failure, { steps }: TimelineRunner): boolean {
  if (causes.at(-1)?.isCause) return true;
  const hasStarted = steps.every(({ setup, passed }) => !setup || passed);
  return hasStarted && (daemons?.broken.some(({ error }) => error) ?? false);
}

/** The daemons in the chain of causes, those with an error, and those that have killed another. */
function suspectsOf({ causes, daemons }: Failure): { host: string; role: string }[] {
  const { broken = [] } = daemons ?? {};
  const all = [
    ...causes.map(({ host, process: role }) => ({ host, role })),
    ...broken.filter(({ error }) => error),
    ...broken.flatMap(({ ending }) => ending?.sender?.daemon ?? []),
  ];
  return uniqueBy(all, ({ host, role }) => `${host} ${role}`);
}

function quotedErrors(
  { said = [], daemonErrors = [], outages = [], childLog }: Failure,
  command: FailedCommand | undefined,
): string[] {
  return compact([
    command?.error?.text,
    ...[...said, ...daemonErrors].map(({ sentence }) => sentence),
    ...outages.flatMap(({ said, saidFurther = [] }) => [said, ...saidFurther]),
    ...(childLog?.lines ?? []),
  ]);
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
