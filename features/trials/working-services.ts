/**
 * Runs a cluster without a fault, and leaves out the services that do not work even then.
 *
 * A service can be broken because the user's files are wrong, or because the simulation differs from the real cluster.
 * The files are blamed only if a rule (a known behaviour of the real software) explains the failure, and no stand-in
 * (something that the import substituted) could have caused it.
 */

import type { ClusterPlan } from '../../core/plugin/cluster-plan.ts';
import type { Assumption } from '../../core/plugin/declarations/assumption.ts';
import type { PluginDefinition } from '../../core/plugin/declarations/define.ts';
import type { Registry } from '../../core/plugin/loading/registry.ts';
import { rootPluginOf } from '../../core/plugin/loading/reserved.ts';
import type { Selector } from '../../core/plugin/matchers/selector.ts';
import type { LeftOut } from '../../core/result/experiment-result.ts';
import type { LogQuote } from '../../core/result/failure.ts';
import { isHistoryUndecided } from '../../core/result/verdict.ts';
import type { LoadedCluster } from '../../core/scenario/cluster-loader.ts';
import type { Step } from '../../core/scenario/model.ts';
import { pluginSpan } from '../../core/scenario/plugin-span.ts';
import type { Check } from '../../core/scenario/step-parts.ts';
import { type Stage, stagePath } from '../../core/scenario/validate/stages.ts';
import { startCommand } from '../../core/scenario/validate/start-roles.ts';
import { servicesOf, standInsNamedIn, standInsOf } from '../import/index.ts';
import type { RunOutput } from '../run/pool/run-pool.ts';
import type { ClusterDraft } from './cluster-files.ts';
import { extractFailureFacts, outputLines } from './facts.ts';
import type { Harm } from './harm.ts';
import type { TrialOutput } from './runner.ts';
import type { TrialClients } from './scenario.ts';
import { faultFreeScenario, firstAnswerScenario } from './scenario.ts';
import {
  listServices,
  serviceNameOf,
  servicesWithFailedClients,
  type TestedService,
} from './services.ts';
import { type BlockingKey, blockingKeys, isUsersOwn, refusesValue } from './start-rules.ts';
import { findKeysInLog, hasFatalMistake, linesAboutUsersText, warningsInLog } from './user-keys.ts';
import { ClusterVariant, type VariantContext } from './variant.ts';
import { toPlainData } from './yaml-text.ts';

/** A service that does not work even without a fault. */
export interface BrokenService {
  readonly service: string;
  readonly why: string;
  /** Log lines of the daemon or the client. */
  readonly log: readonly string[];
  /** Keys mentioned in the log or a warning, each with its location in the user's files. */
  readonly keys: readonly string[];
  readonly scenario: string;
  readonly harms?: readonly Harm[];
  /** The import's substitutions that may have caused the failure. If set, the real service may work. */
  readonly standIn?: Assumption;
  /** True if no known rule of the real software explains it, so that the real service may well work. */
  readonly isNotSimulated?: boolean;
  /** If `isNotSimulated`, the keys whose removal got the service past its failure. */
  readonly blockingKeys?: readonly BlockingKey[];
}

export interface WorkingServices {
  readonly variant: ClusterVariant;
  readonly cluster: LoadedCluster;
  readonly services: readonly TestedService[];
  /** The fault-free run of these services. */
  readonly run: TrialOutput;
}

export interface ServiceCheck {
  /** Undefined if nothing works. */
  readonly working: WorkingServices | undefined;
  readonly broken: readonly BrokenService[];
  /** The clusters and scenarios of the runs that failed. */
  readonly files: ReadonlyMap<string, string>;
}

const MAX_LOG_LINES = 5;
const MAX_ERROR_LINES = 30;
const MAX_LOG_COLUMNS = 1_000;
/** Hadoop's banners are `STARTUP_MSG`, `SHUTDOWN_MSG` and the asterisks around them. */
const INFO_OR_BANNER = /\bINFO\b|^[/*]+|^[A-Z]+_MSG/;

/**
 * Drops broken services until the rest work. `without` lists plugins known to be broken.
 *
 * Each iteration runs the cluster and blames one plugin. That plugin becomes `idle`: it gets no more clients. If it
 * failed during setup, it also becomes `unstarted`: its steps are removed from the stages. The steps of
 * `initialCluster` still show which plugin wrote them. The search gives up if no service is left, no
 * plugin can be blamed, or an unstarted one is blamed again.
 * @throws Interrupted
 */
export async function findWorkingServices(
  context: VariantContext,
  initialDraft: ClusterDraft,
  options: Omit<TrialClients, 'services'>,
  { directory = '', without = [] as readonly string[] } = {},
): Promise<ServiceCheck> {
  const broken: BrokenService[] = [];
  const files = new Map<string, string>();
  const idle = new Set(without);
  const unstarted = new Set<string>();
  let initialCluster: LoadedCluster | undefined;

  for (let draft = initialDraft; ;) {
    const variant = new ClusterVariant(context, draft, directory);
    const cluster = await variant.cluster();
    initialCluster ??= cluster;

    const { model, registry } = cluster;
    const services = listServices(registry.plugins, model).filter(
      ({ plugin }) => !idle.has(plugin.name),
    );
    const config = { ...options, services, cluster: model, registry };
    if (services.length === 0 && broken.length > 0) return { working: undefined, broken, files };

    const run = await variant.run(faultFreeScenario(config));
    const { failure } = run.result;
    // If only a final check (step `end`) failed, the services did start and serve their clients.
    const failsOnlyAtEnd = failure?.step === 'end' && failure.exit === 1;
    if (!failure || isHistoryUndecided(failure) || failsOnlyAtEnd)
      return { working: { variant, cluster, services, run }, broken, files };

    const failedToStart = pluginOfFailedSetup(run, initialCluster, unstarted);

    // Blame the first service whose clients fail. Later services may fail only because they depend on it.
    const [unserved] = servicesWithFailedClients(services, failure);
    const plugin = registry.plugins.find(({ name }) => name === failedToStart) ?? unserved?.plugin;

    const keptDirectory = `${directory}broken-${plugin?.name ?? 'cluster'}`;
    for (const [path, text] of new ClusterVariant(context, draft, keptDirectory).files)
      files.set(path, text);

    const scenario = `${keptDirectory}/without-a-fault.yaml`;
    files.set(scenario, faultFreeScenario(config).text);

    const service = plugin ? nameOf(plugin, registry) : 'The cluster';
    // Search for causes only in the user's own cluster, not in the variants that are tried in subdirectories.
    const findCauses = async () =>
      directory === '' ? searchCauses(variant, config, run, unserved) : [];
    const failed = {
      service,
      plugin,
      run,
      scenario,
      isAtStart: Boolean(failedToStart),
      unserved,
      findCauses,
    };

    if (!broken.some((other) => other.service === service))
      broken.push(await explainFailure(failed, cluster, broken, initialDraft));
    if (!plugin || unstarted.has(plugin.name)) return { working: undefined, broken, files };

    idle.add(plugin.name);
    if (failedToStart)
      draft = { ...draft, stages: stagesWithout(unstarted.add(failedToStart), initialCluster) };
  }
}

/** Finds the failed setup step by position: it follows those that passed. Undefined if setup has finished. */
function pluginOfFailedSetup(
  { result }: TrialOutput,
  cluster: LoadedCluster,
  unstarted: ReadonlySet<string>,
): string | undefined {
  const passedSteps = result.steps.filter(
    ({ setup, depth, passed }) => setup && depth === 0 && passed,
  );
  const failedStep = setupSteps(cluster, unstarted)[passedSteps.length];
  return failedStep && ownerOf(failedStep, cluster);
}

/** Experiments on the shortest scenario that shows the failure. @throws Interrupted */
async function searchCauses(
  { context, draft }: ClusterVariant,
  clients: TrialClients,
  run: TrialOutput,
  unserved: TestedService | undefined,
): Promise<readonly LeftOut[]> {
  const variant = new ClusterVariant({ ...context, record: [] }, draft, '');
  const isAtFirstStep = run.result.failure?.step === '1';
  if (!unserved || !isAtFirstStep) return variant.findCauses(faultFreeScenario(clients), run);
  const shortScenario = firstAnswerScenario(clients, unserved);
  return variant.findCauses(shortScenario, await variant.run(shortScenario));
}

interface FailedService extends Pick<BrokenService, 'service' | 'scenario'> {
  readonly plugin: PluginDefinition | undefined;
  readonly run: TrialOutput;
  readonly isAtStart: boolean;
  /** The service, if the failure is that its clients' requests fail. */
  readonly unserved: TestedService | undefined;
  findCauses(): Promise<readonly LeftOut[]>;
}

/**
 * Explains a broken service by a known behaviour of the real software. If none matches, reruns the scenario without
 * some keys to find the responsible one.
 * @throws Interrupted
 */
async function explainFailure(
  failed: FailedService,
  { model, registry }: LoadedCluster,
  earlier: readonly BrokenService[],
  draft: ClusterDraft,
): Promise<BrokenService> {
  const { service, scenario, plugin, run, isAtStart, unserved } = failed;
  const log = logOf(run, unserved, registry).map((line) => line.slice(0, MAX_LOG_COLUMNS));
  const missingRole = plugin?.service?.workers?.find(
    (role) => !model.hosts.some(({ roles }) => roles.includes(role)),
  );
  const { proven, others } = warningsInLog(log, plugin, draft);

  // If the daemons run and the clients have logged an error, a warning counts only if that error confirms it.
  const needsProof = !isAtStart && log.length > 0;
  const hints = proven.length > 0 || needsProof ? proven : others;
  const brokenDependencies = dependenciesAmong(earlier, plugin, registry);
  const hasRule =
    isUsersOwn(plugin, draft) ||
    proven.length > 0 ||
    missingRole !== undefined ||
    refusesValue(linesAboutUsersText(log, draft.original)) ||
    isKnownViolation(run, registry, model) ||
    (!needsProof && hasFatalMistake(plugin, draft.original)) ||
    brokenDependencies.some(({ isNotSimulated }) => !isNotSimulated);

  const blocking =
    hasRule || brokenDependencies.length > 0 ? [] : blockingKeys(await failed.findCauses(), draft);
  const isInUsersFiles = proven.length > 0 || blocking.some(({ place }) => place);
  const error = [...log, ...blocking.map(({ key }) => key), missingRole].join('\n');
  const standIn = isInUsersFiles
    ? undefined
    : standInFor({ service, error, hasRule }, brokenDependencies, draft);

  return {
    service,
    why: describeFailure(failed, missingRole),
    log,
    keys: [...findKeysInLog(log, draft), ...hints],
    scenario,
    ...(run.harms.length > 0 && { harms: run.harms }),
    ...(standIn && { standIn }),
    ...((!hasRule || standIn) && { isNotSimulated: true }),
    ...(blocking.length > 0 && { blockingKeys: blocking }),
  };
}

/** Whether the run broke an invariant for a reason that a plugin knows, and that needs no fault. */
function isKnownViolation(
  { result }: RunOutput,
  { failureModes }: Registry,
  cluster: ClusterPlan,
): boolean {
  const facts = extractFailureFacts(result, []);
  if (facts.invariant === undefined) return false;
  return [...failureModes.values()].some(
    ({ definition: { needs, matches, change } }) =>
      !needs && matches(facts) && change?.(cluster)?.length !== 0,
  );
}

function describeFailure(
  { run, isAtStart, unserved }: FailedService,
  missingRole: string | undefined,
): string {
  const because = missingRole ? `; no host runs a ${missingRole}` : '';
  if (isAtStart) return `it fails to start: ${startFailureOf(run)}${because}`;
  return unserved ? `its clients' requests fail${because}` : run.result.failure!.message;
}

function dependenciesAmong(
  broken: readonly BrokenService[],
  plugin: PluginDefinition | undefined,
  { plugins }: Registry,
): BrokenService[] {
  const needed = plugins.filter(({ name }) => plugin?.requires?.[name]).map(serviceNameOf);
  return broken.filter(({ service }) => needed.includes(service));
}

/** If a substitution could explain every broken service, returns the first such substitution. */
export function standInOfAll(broken: readonly BrokenService[]): Assumption | undefined {
  return broken.every(({ standIn }) => standIn) ? broken[0]?.standIn : undefined;
}

/** A plugin without clients of its own, such as that of the JournalNodes, is a part of the service that needs it. */
function nameOf(plugin: PluginDefinition, { plugins }: Registry): string {
  const [parentService] = plugin.service || plugin.workloads ? [] : servicesOf([plugin], plugins);
  return parentService ?? serviceNameOf(plugin);
}

/** Returns the import's substitutions that may have broken this service, or a service that it depends on. */
function standInFor(
  { service, error, hasRule }: { service: string; error: string; hasRule: boolean },
  brokenDependencies: readonly BrokenService[],
  { original: { model, registry, imported }, secrets }: ClusterDraft,
): Assumption | undefined {
  const { assumed = [] } = model;
  // If the failure belongs to no particular service, any substitution may have caused it.
  const isService = registry.plugins.some((other) => other.service?.name === service);
  const affectedService = isService ? service : undefined;
  const named = standInsOf(standInsNamedIn(error, assumed, imported?.assumed), affectedService);
  // A known rule would blame the user's files, so consider all of the service's substitutions, not just those in the
  // error.
  const substitution = named ?? (hasRule ? standInsOf(assumed, affectedService) : undefined);
  if (substitution) return { ...substitution, why: secrets.inMessage(substitution.why) };
  return brokenDependencies.find(({ standIn }) => standIn)?.standIn;
}

export function startFailureOf({ result: { failure, steps } }: Pick<RunOutput, 'result'>): string {
  const command = steps.find(({ passed }) => !passed)?.commands.at(-1);
  if (command) return `\`${command.text.split('\n')[0]}\` fails on ${command.host}`;
  return failure!.actual?.split('\n')[0] ?? failure!.message;
}

/** Returns the clients' error with the log of a failed job, or else a daemon's last warnings, or else the end of the failed command's output. */
export function logOf(
  { result: { failure, steps } }: Pick<RunOutput, 'result'>,
  unserved: TestedService | undefined,
  { roles }: Registry,
): readonly string[] {
  const { log, outages, childLog } = failure!;
  const outage = outages?.find(({ workload }) => workload === unserved?.handle);
  const pluginOf = (quote: LogQuote) => rootPluginOf(roles.get(quote.process)?.plugin ?? '');

  if (outage?.said) {
    const error = [outage.said, ...(outage.saidFurther ?? [])].filter((line) => line.trim());
    const isOfJob = childLog && pluginOf(childLog) === unserved?.plugin.name;
    return [...error.slice(0, MAX_ERROR_LINES), ...(isOfJob ? linesOf(childLog) : [])];
  }

  // Ignore warnings from other services' daemons, since they do not explain why these clients fail.
  const isRelevantLog =
    !unserved ||
    log?.process === unserved.workload.workload ||
    roles.get(log?.process ?? '')?.plugin === unserved.plugin.name;
  if (log && isRelevantLog) return linesOf(log);

  const lines = outputLines(steps.find(({ passed }) => !passed)?.commands.at(-1));
  return lines.filter((line) => !INFO_OR_BANNER.test(line)).slice(-MAX_LOG_LINES);
}

function linesOf({ host, process, lines }: LogQuote): string[] {
  return lines.map((line, at) => (at === 0 ? `${host} ${process}: ${line}` : line));
}

/** Returns the plugin that a step of a stage starts. Goes by the role, since HDFS's stage also starts ZooKeeper. */
function ownerOf(step: Step, { stages, registry, model }: LoadedCluster): string | undefined {
  const isPluginStep = [...stages.values()].some(({ at, steps }) => !at && steps.includes(step));
  if (!isPluginStep) return undefined;

  for (const [role, { plugin, definition }] of registry.roles) {
    const hasService = registry.plugins.some(({ name, service }) => name === plugin && service);
    if (!hasService) continue;

    const startsRole =
      step.verb === 'run' && step.text.includes(startCommand(role, definition, model));
    const checksRole =
      step.verb === 'expect' && step.checks.some((check) => isCheckOfRole(check, role));
    if (startsRole || checksRole) return plugin;
  }

  return declaringPlugin(step, registry);
}

function isCheckOfRole(check: Check, role: string): boolean {
  if (check.kind !== 'check') return check.checks.some((inner) => isCheckOfRole(inner, role));
  const selectors = Object.values(check.options) as (Selector | undefined)[];
  return selectors.some((selector) => selector?.kind === 'role' && selector.role === role);
}

function declaringPlugin({ at }: Step, { plugins }: Registry): string | undefined {
  return plugins.find(({ name }) => at.file === pluginSpan(name).file)?.name;
}

/** Returns the steps of a stage that plugins wrote, without those of `plugins`. */
function stepsWithout(
  plugins: ReadonlySet<string>,
  { steps }: Stage,
  cluster: LoadedCluster,
): Step[] {
  const isKept = (step: Step) =>
    [ownerOf(step, cluster), declaringPlugin(step, cluster.registry)].every(
      (owner) => !plugins.has(owner ?? ''),
    );
  return steps.filter(isKept);
}

/** Whether `stagesWithout` replaces this stage. A stage that the user wrote has a location (`at`), and is kept. */
function isRewritten({ name, at }: Stage): boolean {
  return !at && ['formatted', 'running'].includes(name);
}

function stagesWithout(plugins: ReadonlySet<string>, cluster: LoadedCluster) {
  const stages = [...cluster.stages.values()].filter(isRewritten).map((stage) => {
    const plain = stepsWithout(plugins, stage, cluster).map((step) =>
      toPlainData(cluster.written.get(step)!),
    );
    return [stage.name, [...plain, { wait: '1s' }]];
  });
  return Object.fromEntries(stages);
}

/** Returns the steps that start the cluster, in order. Undefined stands for a wait of {@link stagesWithout}. */
function setupSteps(cluster: LoadedCluster, without: ReadonlySet<string>): (Step | undefined)[] {
  return stagePath('running', cluster.stages)!.flatMap((stage): readonly (Step | undefined)[] =>
    without.size > 0 && isRewritten(stage)
      ? [...stepsWithout(without, stage, cluster), undefined]
      : stage.steps,
  );
}
