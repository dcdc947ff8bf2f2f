/** Prepares a user's scenario for storms: adds clients, finds the targets of faults, and runs it once. */

import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import type { ClusterPlan } from '../../core/plugin/cluster-plan.ts';
import { formatDuration } from '../../core/plugin/values/duration.ts';
import type { ScenarioResult } from '../../core/result/result.ts';
import type { LoadedCluster } from '../../core/scenario/cluster-loader.ts';
import { FAILING_MONITOR_KEYWORDS } from '../../core/scenario/monitors.ts';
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
import { namesBoundIn, namesOfCluster, unusedName } from '../trials/handles.ts';
import { CHECK_NAMES } from '../trials/identifiers.ts';
import { applyClusterLayers, requireFirstScenario, type TrialRunner } from '../trials/runner.ts';
import { listServices, measuresThatMustBeZero, type TestedService } from '../trials/services.ts';
import { toPlainData } from '../trials/yaml-text.ts';
import { copyScenarioSection, timelineToActions } from './copy-scenario.ts';
import { withOwnService } from './own-service.ts';
import { forRealProcesses } from './real/faults.ts';
import { requireRunningCluster, withRealRules, workingDirectories } from './real/subject.ts';
import { FaultGenerator, isAllowed } from './storm/fault-generator.ts';
import { isUsersPlugin } from './storm/role-use.ts';
import { stormToScenario } from './storm/scenario.ts';
import type { Plain, Storm, StormAction } from './storm/storm.ts';
import { createWaitAction, HEAL_EVERYTHING_ACTION, UNTIL_WRITTEN_ACTION } from './storm/storm.ts';
import { findFaultTargets, survivableFaults } from './storm/targets.ts';
import type { ScenarioUnderTest } from './subject.ts';

const COPIED_KEYS = ['start', 'uptime', 'let', ...FAILING_MONITOR_KEYWORDS, 'without'];
const OBSERVED_MS = 10_000;
const MAX_SEED = 999_999;
/** The per-host event limit that detects livelocks: about 10 times the most that a bundled cluster's storm needs. */
const MAX_EVENTS = 2_000_000;

/** Runs the scenario once without a storm, to find the checks that pass. `index` is its index in the file's matrix. */
export async function prepareScenarioUnderTest(
  loaded: LoadedScenario,
  index: number,
  runner: TrialRunner,
  vary: boolean,
): Promise<ScenarioUnderTest> {
  const subject = await observeSubject(loaded, index, runner, vary);
  if (subject.kinds.length === 0)
    throw new QuorateError('explore/nothing-to-strike', { path: loaded.model.file });
  return subject;
}

/**
 * Builds the subject (the scenario under test), runs it without a storm, and rebuilds it with that run's coverage,
 * which refines the targets of faults.
 *
 * A scenario without workloads gets default clients. If its timeline then fails, it is rerun without them, and they
 * stay disabled only if that run passes.
 */
async function observeSubject(
  loaded: LoadedScenario,
  index: number,
  runner: TrialRunner,
  vary: boolean,
): Promise<ScenarioUnderTest> {
  const runWithoutStorm = async (addsWorkloads: boolean) => {
    const subject = await buildSubject(loaded, index, runner, { vary, addsWorkloads });
    const base = subject.baseStorm(new RandomStream(0, 'calm'));

    // With real processes this run is judged too, so the faults of the user's timeline must end.
    const isHealed = subject.isReal && loaded.model.timeline.length > 0;
    const healing = isHealed ? [HEAL_EVERYTHING_ACTION] : [];
    const actions = [...base.actions, ...healing, createWaitAction(OBSERVED_MS)];
    const storm = { ...base, actions, seed: subject.seed, skipsWaits: true };
    const { timeline, ...script } = stormToScenario(storm, subject);
    const steps = timeline.slice(0, actions.length);
    const trial = { ...script, timeline: steps, sometimes: { cluster: 'whole' } };
    const output = await runner.run(
      requireFirstScenario(await runner.load(subject.written, trial)),
      { collect: { coverage: { footprints: true } } },
    );
    const { result, coverage } = output;
    if (subject.isReal) requireRunningCluster(output);

    const built = await buildSubject(loaded, index, runner, { vary, addsWorkloads, coverage });
    return { subject: { ...built, firstRuns: [{ storm, output }] }, result, coverage };
  };

  const hasOwn = loaded.model.workloads.length > 0;
  const first = await runWithoutStorm(!hasOwn);
  // With real processes, a second run could pass by chance, and would not show that the clients are the cause.
  if (first.result.passed || hasOwn || first.subject.isReal || loaded.model.timeline.length === 0)
    return withOwnService(withPassingChecks(first), first, runner);

  const second = await runWithoutStorm(false);
  const note = diagnostic(
    'explore/clients-disabled',
    {},
    'The timeline fails when the default clients are running, so they were disabled. Add `workloads:`.',
  );

  if (!second.result.passed) return withPassingChecks(first);
  return withOwnService(withPassingChecks(second, note), second, runner);
}

/** Drops the checks that fail without a fault, since they would fail in every storm. */
function withPassingChecks(
  { subject, result }: { readonly subject: ScenarioUnderTest; readonly result: ScenarioResult },
  ...notes: Diagnostic[]
): ScenarioUnderTest {
  const { registry } = subject;
  const harms = result.workloads.flatMap(({ name, workload, measures }) => {
    const { measures: ownMeasures, countsLosses = true } =
      registry.workloads.get(workload)!.definition;
    const all = measuresThatMustBeZero(ownMeasures);

    if (result.passed && countsLosses && !measures.lost)
      notes.push(
        diagnostic(
          'explore/unverified-workload',
          { workload: name },
          `The workload \`${name}\` does not verify its results, so data loss cannot be detected.`,
        ),
      );

    return all.flatMap((harm) => (harm in measures ? `${name}.${harm}` : []));
  });

  for (const [name, { definition }] of registry.measures) {
    if (definition.isHarm && name in result.measures) harms.push(name);
  }

  const [whole] = result.sightings;
  const isWhole = whole?.seenMs !== undefined;
  if (result.passed && !isWhole)
    notes.push(
      diagnostic(
        'explore/daemons-not-checked',
        {},
        `Daemons are not checked after a storm, because even without a fault ${whole?.saw}.`,
      ),
    );

  if (Object.keys(subject.workloads).length === 0)
    notes.push(
      diagnostic(
        'explore/no-workload',
        {},
        'No workload is running, so nothing checks that clients are served or that data is preserved.',
      ),
    );

  const startMs = result.steps.findLast(({ setup }) => setup)?.endMs ?? 0;
  // If no workload waits for the daemons, delay the first fault until they are up.
  const isEarly = result.workloads.length === 0 && (whole?.seenMs ?? 0) > startMs;
  const baseStorm = isEarly
    ? (random: RandomStream) => afterStartup(subject.baseStorm(random))
    : subject.baseStorm;
  return { ...subject, harms, isWhole, baseStorm, notes: [...subject.notes, ...notes] };
}

function afterStartup(storm: Storm): Storm {
  const step = { expect: { cluster: 'whole' }, within: '1m' };
  return storm.actions.length > 0 ? storm : { ...storm, actions: [{ step, isOwn: true }] };
}

interface BuildOptions {
  readonly vary: boolean;
  readonly addsWorkloads: boolean;
  /** The coverage of the run without a fault. */
  readonly coverage?: RunCoverage | undefined;
}

/**
 * Assembles the subject. It loads scenarios to validate them, but runs none, so `firstRuns`, `harms` and `isWhole` are
 * placeholders until the run without a storm.
 */
async function buildSubject(
  { model, root, written: steps, cluster: own }: LoadedScenario,
  index: number,
  runner: TrialRunner,
  { vary, addsWorkloads, coverage }: BuildOptions,
): Promise<ScenarioUnderTest> {
  const { directory } = runner;
  const { registry } = own;
  const isReal = commandPrograms(own.model).length > 0;
  const nemesis = model.nemesis ?? DEFAULT_NEMESIS;

  const plain = (key: string) => {
    const node = entryOf(root, key)?.value;
    return node && copyScenarioSection(directory, node, key);
  };

  const { tested, idle } = addsWorkloads ? chooseServices(own) : { tested: [], idle: [] };
  const usersNames = [
    ...namesOfCluster(own.model, registry.plugins),
    ...namesBoundIn([root, ...steps.values()].map((node) => toPlainData(node))),
  ];
  const usual = defaultWorkloads(tested, own.model, usersNames);
  const namesInUse = [...usersNames, ...Object.keys(usual)];
  const client = clientOf(own.model, Object.keys(usual).length > 0, namesInUse);
  const isNew = !own.model.hosts.some(({ name }) => name === client);

  // Write `--software` and the write-back into the cluster, so that saved findings reproduce as they are.
  const { software } = own.model;
  const written = applyClusterLayers(plain('cluster'), [
    ...(isNew ? [{ hosts: { [client]: {} } }] : []),
    ...(software ? [{ software }] : []),
    ...(isReal
      ? workingDirectories(model, directory)
      : [{ disk: { 'write-back': writeBackOfStorms(own) } }]),
  ]);
  const { cluster } = requireFirstScenario(await runner.load(written, { timeline: [] }));
  const workloads = { ...(plain('workloads') as Record<string, Plain>) };
  for (const [key, workload] of Object.entries(usual))
    workloads[key] = { ...workload, host: client };

  const clients = Object.values(workloads).flatMap(({ host }) => host as string | string[]);
  const plugins = registry.plugins.flatMap(({ name, storms }) =>
    storms ? { name, ...storms } : [],
  );
  const targets = findFaultTargets(cluster, registry, nemesis, clients, coverage);
  const commands = plugins.flatMap((plugin) =>
    (plugin.commands?.(cluster, client, Object.values(workloads)) ?? []).map((command) => ({
      ...command,
      plugin: plugin.name,
    })),
  );

  const isValid = async (actions: readonly StormAction[]) => {
    const script = { workloads, let: plain('let'), timeline: actions.map(({ step }) => step) };
    return (await runner.load(written, script)).problems.length === 0;
  };

  const adapt = (fault: StormAction) =>
    isReal ? forRealProcesses(fault, cluster, registry) : fault;
  // Draw one fault of each kind, and exclude the kinds whose step is invalid in this cluster.
  const whole = new FaultGenerator(registry, targets, commands, nemesis, adapt);

  const invalid: string[] = [];
  for (const kind of whole.kinds) {
    if (!(await isValid([whole.fault(kind, new RandomStream(0, kind))!]))) invalid.push(kind);
  }

  const generator = new FaultGenerator(
    registry,
    targets,
    commands,
    {
      kinds: whole.kinds,
      except: invalid,
    },
    adapt,
  );

  const ofCalls = [...registry.faults].flatMap(([kind, { definition }]) =>
    definition.isAtCall && isAllowed(kind, nemesis) ? kind : [],
  );
  if (targets.roles.length === 0)
    throw new QuorateError('explore/nothing-to-strike', { path: model.file });

  const ownActions = (random?: RandomStream) =>
    timelineToActions(model.timeline, { written: steps, directory }, random);
  const unrolls = await isValid(ownActions(new RandomStream(0, 'calm')));
  const prepares = addsWorkloads && model.start === defaultStage(own.stages.values());
  const withClients = plugins.filter(({ name }) => idle.length === 0 || isUsersPlugin(name));
  const prepared = withClients.flatMap((plugin) => (prepares && plugin.prepare?.(cluster)) || []);

  // This step has only a name here. `stormToScenario` adds the check that the clients are served.
  const works = Object.keys(workloads).length > 0 ? [{ name: CHECK_NAMES['before-faults'] }] : [];
  const hasHistory = Object.values(workloads).some(
    ({ workload }) => registry.workloads.get(workload as string)?.definition.model !== undefined,
  );
  const hasDefaultLimit = cluster.limits.events === Number(LIMITS_OPTIONS.events.default);
  const subject: ScenarioUnderTest = {
    cluster,
    registry,
    nemesis,
    isReal,
    firstRuns: [],
    written,
    workloads,
    takenNames: [...namesInUse, ...namesBoundIn(prepared)],
    addsWorkloads,
    targets,
    generator,
    kinds: [...generator.kinds, ...ofCalls],
    seed: model.seed,
    variesUptime: !model.uptime && !STAGES_BEFORE_RUNNING.includes(model.start),
    head: Object.fromEntries(COPIED_KEYS.map((key) => [key, plain(key)])),
    eventually: [plain('eventually') ?? []].flat(),
    audits: withClients.flatMap((plugin) => (prepares && plugin.audits?.(cluster, client)) || []),
    harms: [],
    isWhole: false,
    maxEvents: hasDefaultLimit ? MAX_EVENTS : cluster.limits.events,
    lasting: survivableFaults(cluster, registry, targets)
      .filter(({ kind }) => generator.kinds.includes(kind!))
      .flatMap((loss) => adapt(loss) ?? []),
    variations: [
      ...plugins.flatMap(
        ({ keys }) => ((vary || nemesis.vary) && keys?.(cluster).map((key) => [key])) || [],
      ),
      ...Object.entries(nemesis.keys ?? {}).flatMap(([file, keys]) =>
        Object.entries(keys).map(([key, values]) =>
          values.map((value) => ({ [file]: { [key]: value } })),
        ),
      ),
    ],
    causes: listFailureModes(registry, cluster),
    notes: [
      ...(idle.length > 0 ? [idleServicesNote(idle)] : []),
      ...invalid.map((kind) =>
        diagnostic(
          'explore/unfit-example',
          { fault: kind },
          `The example for \`${kind}\` does not fit this cluster. Add a \`draw\` to it.`,
        ),
      ),
    ],
    baseStorm: (random) => ({
      subject: index,
      seed: random.int(1, MAX_SEED),
      keys: [],
      actions: [
        ...prepared.map((step) => ({ step, isOwn: true })),
        ...ownActions(unrolls ? random : undefined),
        ...(hasHistory && !isReal ? [UNTIL_WRITTEN_ACTION] : []),
        ...works.map((step) => ({ step, isOwn: true, phase: 'before-faults' as const })),
      ],
    }),
  };
  return isReal ? withRealRules(subject, model) : subject;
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

/** If the user's plugins have workloads, the systems below them get no clients, which would take most of the time. */
function chooseServices({
  model,
  registry,
}: LoadedCluster): Record<'tested' | 'idle', TestedService[]> {
  const all = listServices(registry.plugins, model);
  const own = all.filter(({ plugin }) => isUsersPlugin(plugin.name));
  const tested = Object.keys(defaultWorkloads(own, model)).length > 0 ? own : all;
  return { tested, idle: all.filter((service) => !tested.includes(service)) };
}

function idleServicesNote(idle: readonly TestedService[]): Diagnostic {
  const names = idle.map(({ name }) => name).join(', ');
  return diagnostic(
    'explore/idle-services',
    { services: names },
    `Only your plugin's workload runs. To also run clients for ${names}, list all workloads under \`workloads:\`.`,
  );
}

function defaultWorkloads(
  services: readonly TestedService[],
  model: ClusterPlan,
  taken: readonly string[] = [],
): Record<string, Plain> {
  const entries = services.flatMap(({ plugin, handle, workload }) =>
    Object.entries(plugin.storms?.workloads?.(model) ?? { [handle]: workload }),
  );
  return Object.fromEntries(
    entries.flatMap(([key, workload]) =>
      workload ? [[taken.includes(key) ? unusedName(`${key}-1`, taken) : key, workload]] : [],
    ),
  );
}

/**
 * Picks the host that runs the workloads: one without daemons, or else a new host. Uses the last existing host
 * instead of a new one if the cluster has only one host, or if no workloads are added (`isNeeded` is false).
 */
function clientOf({ hosts }: ClusterPlan, isNeeded: boolean, taken: readonly string[]): string {
  const idle = hosts.findLast(({ roles }) => roles.length === 0);
  if (idle || hosts.length === 1 || !isNeeded) return (idle ?? hosts.at(-1)!).name;
  return taken.includes('client') ? unusedName('explore-client', taken) : 'client';
}
