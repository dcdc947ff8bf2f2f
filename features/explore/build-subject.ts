/** Assembles the scenario under test from a user's scenario: its cluster, its faults and the start of every storm. */

import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import type { StormsDefinition } from '../../core/plugin/declarations/storms.ts';
import type { Registry } from '../../core/plugin/loading/registry.ts';
import { formatDuration } from '../../core/plugin/values/duration.ts';
import type { LoadedCluster } from '../../core/scenario/cluster-loader.ts';
import type { ClusterModel } from '../../core/scenario/cluster-model.ts';
import { FAILING_MONITOR_KEYWORDS } from '../../core/scenario/monitors.ts';
import type { Nemesis } from '../../core/scenario/nemesis.ts';
import { DEFAULT_NEMESIS } from '../../core/scenario/nemesis.ts';
import { commandPrograms } from '../../core/scenario/real-members.ts';
import type { LoadedScenario } from '../../core/scenario/scenario-loader.ts';
import { STAGES_BEFORE_RUNNING } from '../../core/scenario/uptime.ts';
import { LIMITS_OPTIONS } from '../../core/scenario/validate/sections.ts';
import { entryOf } from '../../core/scenario/validate/shape.ts';
import { defaultStage } from '../../core/scenario/validate/stages.ts';
import { LINUX_WRITE_BACK_US } from '../../core/simulator/host/disk/write-back.ts';
import { RandomStream } from '../../core/simulator/kernel/random.ts';
import type { RunCoverage } from '../../core/trace/coverage.ts';
import { type Diagnostic, diagnostic } from '../trials/diagnostic.ts';
import { listFailureModes } from '../trials/failure-modes.ts';
import { namesBoundIn } from '../trials/handles.ts';
import { CHECK_NAMES } from '../trials/identifiers.ts';
import { applyClusterLayers, requireFirstScenario, type TrialRunner } from '../trials/runner.ts';
import type { ClientPlan } from './clients.ts';
import { planClients } from './clients.ts';
import { copyScenarioSection, timelineToActions } from './copy-scenario.ts';
import { withDependenciesFirst } from './real/application.ts';
import { forRealProcesses } from './real/faults.ts';
import { withRealRules, workingDirectories } from './real/subject.ts';
import { FaultGenerator, isAllowed } from './storm/fault-generator.ts';
import { isUsersPlugin } from './storm/role-use.ts';
import type { Plain, StormAction } from './storm/storm.ts';
import { UNTIL_WRITTEN_ACTION } from './storm/storm.ts';
import type { FaultTargets } from './storm/storm-random.ts';
import { findFaultTargets, survivableFaults } from './storm/targets.ts';
import type { ScenarioUnderTest } from './subject.ts';

const COPIED_KEYS = ['start', 'uptime', 'let', ...FAILING_MONITOR_KEYWORDS, 'without'];
const MAX_SEED = 999_999;
/** The per-host event limit that detects livelocks: about 10 times the most that a bundled cluster's storm needs. */
const MAX_EVENTS = 2_000_000;

interface BuildOptions {
  readonly vary: boolean;
  readonly addsWorkloads: boolean;
  /** The coverage of the run without a fault. */
  readonly coverage?: RunCoverage | undefined;
}

/** The part of the subject that is settled before any fault is chosen. */
type Setup = Pick<
  ScenarioUnderTest,
  'cluster' | 'registry' | 'nemesis' | 'isReal' | 'written' | 'workloads'
>;

/** Whether a timeline of these actions loads without problems. */
type ActionValidator = (actions: readonly StormAction[]) => Promise<boolean>;

interface PluginStorms extends StormsDefinition {
  readonly name: string;
}

/**
 * Assembles the subject. It loads scenarios to validate them, but runs none, so `firstRuns`, `harms` and `isWhole` are
 * placeholders until the run without a storm.
 */
export async function buildSubject(
  loaded: LoadedScenario,
  index: number,
  runner: TrialRunner,
  { vary, addsWorkloads, coverage }: BuildOptions,
): Promise<ScenarioUnderTest> {
  const { model } = loaded;
  const { directory } = runner;
  const clients = planClients(loaded, addsWorkloads);
  const setup = await loadSetup(loaded, clients, runner);
  const { cluster, registry, nemesis, isReal, workloads } = setup;

  const isValid: ActionValidator = async (actions) => {
    const timeline = actions.map(({ step }) => step);
    const script = { workloads, let: copySection(loaded, 'let', directory), timeline };
    return (await runner.load(setup.written, script)).problems.length === 0;
  };

  const clientHosts = Object.values(workloads).flatMap(({ host }) => host as string | string[]);
  const found = findFaultTargets(cluster, registry, nemesis, clientHosts, coverage);
  const targets = withDependenciesFirst(found, cluster);
  const { generator, invalidKinds } = await createGenerator(setup, targets, clients.host, isValid);
  if (targets.roles.length === 0)
    throw new QuorateError('explore/nothing-to-strike', { path: model.file });

  const usersActions = (random?: RandomStream) =>
    timelineToActions(model.timeline, { written: loaded.written, directory }, random);
  const canUnroll = await isValid(usersActions(new RandomStream(0, 'calm')));
  const plugins = addsWorkloads ? preparingPlugins(loaded, clients) : [];
  const preparation = plugins.flatMap((plugin) => plugin.prepare?.(cluster) || []);

  const subject: ScenarioUnderTest = {
    ...setup,
    firstRuns: [],
    takenNames: [...clients.takenNames, ...namesBoundIn(preparation)],
    addsWorkloads,
    targets,
    generator,
    kinds: [...generator.kinds, ...callFaultKinds(setup)],
    seed: model.seed,
    variesUptime: !model.uptime && !STAGES_BEFORE_RUNNING.includes(model.start),
    head: Object.fromEntries(COPIED_KEYS.map((key) => [key, copySection(loaded, key, directory)])),
    eventually: [copySection(loaded, 'eventually', directory) ?? []].flat(),
    audits: plugins.flatMap((plugin) => plugin.audits?.(cluster, clients.host) || []),
    harms: [],
    isWhole: false,
    maxEvents: maxEventsOf(cluster),
    lasting: lastingFaults(setup, targets, generator.kinds),
    variations: [...pluginVariations(setup, vary), ...usersVariations(nemesis)],
    causes: listFailureModes(registry, cluster),
    notes: [...clients.notes, ...invalidKinds.map(unfitExampleNote)],
    baseStorm: (random) => ({
      kind: 'base',
      subject: index,
      seed: random.int(1, MAX_SEED),
      keys: [],
      actions: [
        ...preparation.map((step) => ({ step, isOwn: true })),
        ...usersActions(canUnroll ? random : undefined),
        ...actionsBeforeFaults(setup),
      ],
    }),
  };
  return isReal ? withRealRules(subject, model) : subject;
}

async function loadSetup(
  loaded: LoadedScenario,
  clients: ClientPlan,
  runner: TrialRunner,
): Promise<Setup> {
  const { directory } = runner;
  const { model: usersCluster, registry } = loaded.cluster;
  const isReal = commandPrograms(usersCluster).length > 0;
  const isNewHost = !usersCluster.hosts.some(({ name }) => name === clients.host);

  // Write `--software` and the write-back into the cluster, so that saved findings reproduce as they are.
  const { software } = usersCluster;
  const layers: Plain[] = [];
  if (isNewHost) layers.push({ hosts: { [clients.host]: {} } });
  if (software) layers.push({ software });
  if (isReal) layers.push(...workingDirectories(loaded.model, directory));
  else layers.push({ disk: { 'write-back': writeBackOfStorms(loaded.cluster) } });

  const written = applyClusterLayers(copySection(loaded, 'cluster', directory), layers);
  const { cluster } = requireFirstScenario(await runner.load(written, { timeline: [] }));

  const workloads = { ...(copySection(loaded, 'workloads', directory) as Record<string, Plain>) };
  for (const [name, workload] of Object.entries(clients.workloads))
    workloads[name] = { ...workload, host: clients.host };

  const nemesis = loaded.model.nemesis ?? DEFAULT_NEMESIS;
  return { cluster, registry, nemesis, isReal, written, workloads };
}

function copySection({ root }: LoadedScenario, key: string, directory: string): unknown {
  const node = entryOf(root, key)?.value;
  return node && copyScenarioSection(directory, node, key);
}

/**
 * Disables background write-back by default for custom roles, so that a missing fsync loses data at any later power
 * failure.
 */
function writeBackOfStorms({ model, registry }: LoadedCluster): string {
  const hasOwnRole = model.hosts
    .flatMap(({ roles }) => roles)
    .some((role) => isUsersPlugin(registry.roles.get(role)!.plugin));
  const { writeBack = hasOwnRole ? 'never' : LINUX_WRITE_BACK_US } = model.disk;
  return writeBack === 'never' ? writeBack : formatDuration(writeBack);
}

/** Draws one fault of each kind, and excludes the kinds whose step is invalid in this cluster. */
async function createGenerator(
  setup: Setup,
  targets: FaultTargets,
  clientHost: string,
  isValid: ActionValidator,
): Promise<{ generator: FaultGenerator; invalidKinds: string[] }> {
  const { cluster, registry, nemesis, workloads } = setup;
  const commands = pluginsWithStorms(registry).flatMap((plugin) => {
    const declared = plugin.commands?.(cluster, clientHost, Object.values(workloads)) ?? [];
    return declared.map((command) => ({ ...command, plugin: plugin.name }));
  });
  const adapt = (fault: StormAction) => adaptFault(fault, setup);
  const unfiltered = new FaultGenerator(registry, targets, commands, nemesis, adapt);

  const invalidKinds: string[] = [];
  for (const kind of unfiltered.kinds) {
    const sample = unfiltered.fault(kind, new RandomStream(0, kind))!;
    if (!(await isValid([sample]))) invalidKinds.push(kind);
  }

  const rules = { kinds: unfiltered.kinds, except: invalidKinds };
  return { generator: new FaultGenerator(registry, targets, commands, rules, adapt), invalidKinds };
}

function adaptFault(
  fault: StormAction,
  { isReal, cluster, registry, nemesis }: Setup,
): StormAction | undefined {
  return isReal ? forRealProcesses(fault, cluster, registry, nemesis.kinds) : fault;
}

function callFaultKinds({ registry, nemesis }: Setup): string[] {
  return [...registry.faults]
    .filter(([kind, { definition }]) => definition.isAtCall && isAllowed(kind, nemesis))
    .map(([kind]) => kind);
}

function lastingFaults(
  setup: Setup,
  targets: FaultTargets,
  kinds: readonly string[],
): StormAction[] {
  return survivableFaults(setup.cluster, setup.registry, targets)
    .filter(({ kind }) => kinds.includes(kind!))
    .flatMap((loss) => adaptFault(loss, setup) ?? []);
}

function unfitExampleNote(kind: string): Diagnostic {
  return diagnostic(
    'explore/unfit-example',
    { fault: kind },
    `The example for \`${kind}\` does not fit this cluster. Add a \`draw\` to it.`,
  );
}

function pluginsWithStorms({ plugins }: Registry): PluginStorms[] {
  return plugins.flatMap(({ name, storms }) => (storms ? { name, ...storms } : []));
}

/** The plugins that add steps before a storm with default clients, and audits after it. */
function preparingPlugins(
  { model, cluster }: LoadedScenario,
  { hasIdleServices }: ClientPlan,
): PluginStorms[] {
  if (model.start !== defaultStage(cluster.stages.values())) return [];
  return pluginsWithStorms(cluster.registry).filter(
    ({ name }) => !hasIdleServices || isUsersPlugin(name),
  );
}

function actionsBeforeFaults({ workloads, registry, isReal }: Setup): StormAction[] {
  const entries = Object.values(workloads);
  if (entries.length === 0) return [];

  const hasHistory = entries.some(
    ({ workload }) => registry.workloads.get(workload as string)?.definition.model !== undefined,
  );
  // This step has only a name here. `stormToScenario` adds the check that the clients are served.
  const step = { name: CHECK_NAMES['before-faults'] };
  const check: StormAction = { step, isOwn: true, phase: 'before-faults' };
  return hasHistory && !isReal ? [UNTIL_WRITTEN_ACTION, check] : [check];
}

function maxEventsOf({ limits }: ClusterModel): number {
  const isDefault = limits.events === Number(LIMITS_OPTIONS.events.default);
  return isDefault ? MAX_EVENTS : limits.events;
}

function pluginVariations({ cluster, registry, nemesis }: Setup, vary: boolean): Plain[][] {
  if (!vary && !nemesis.vary) return [];
  return pluginsWithStorms(registry).flatMap(
    ({ keys }) => keys?.(cluster).map((key) => [key]) ?? [],
  );
}

function usersVariations(nemesis: Nemesis): Plain[][] {
  const variations: Plain[][] = [];
  for (const [file, keys] of Object.entries(nemesis.keys ?? {})) {
    for (const [key, values] of Object.entries(keys))
      variations.push(values.map((value) => ({ [file]: { [key]: value } })));
  }
  return variations;
}
