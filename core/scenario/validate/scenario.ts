/** Parses a scenario: its settings, bindings, timeline and checks. */

import { msg } from '../../base/errors/message.ts';
import { uniqueBy } from '../../base/util/lists.ts';
import { readSelector } from '../../plugin/matchers/selector.ts';
import { unknownNameHint } from '../../plugin/values/names.ts';
import type { MapNode, Problem, SourceNode, Span } from '../../plugin/values/source.ts';
import type { ClusterWarning } from '../../result/failure.ts';
import type { LocatedNote } from '../../result/note.ts';
import { noteFromProblem } from '../../result/stored-notes.ts';
import { RULES } from '../../rules/catalogue.ts';
import type { LoadedCluster } from '../cluster-loader.ts';
import type { Param } from '../expand/params.ts';
import { otherLevelHint } from '../grammar/file-levels.ts';
import { SCENARIO_KEYS } from '../grammar/index.ts';
import { SCENARIO_KEYWORDS } from '../grammar/scenario-words.ts';
import { readKeyword } from '../grammar/word.ts';
import type { ScenarioModel } from '../model.ts';
import { STAGES_BEFORE_RUNNING, type UptimeSetting } from '../uptime.ts';
import { placeStepWaivers, type StepWaiver } from './covered-places.ts';
import { checkExercise } from './exercise.ts';
import { type FailsSource, readFails } from './fails.ts';
import { observeMisspeltAbsences } from './misspelt-absences.ts';
import { readNemesis } from './nemesis.ts';
import { Scope } from './scope.ts';
import type { ScopeContext, StepSources } from './scope-context.ts';
import { checkKeys, entryOf, expandNamePattern, itemsAt, readExemptions } from './shape.ts';
import { observeSingleBraces } from './single-braces.ts';
import {
  defaultStage,
  initialState,
  placeOfUptime,
  type Stages,
  stagePath,
  unknownStageProblem,
} from './stages.ts';
import { readSteps } from './steps.ts';
import { SURPRISES } from './surprises.ts';
import { judgeSuspectNames } from './suspect-names.ts';
import { observeMatrix, observeParams } from './unused-values.ts';
import { readWaivers } from './waivers.ts';
import { readWorkloads } from './workloads.ts';
import { listWrittenKeys } from './written-keys.ts';

const DEFAULT_SEED = 1;
const DIRECTORY_PREFIX = /^.*\//;
const YAML_EXTENSION = /\.ya?ml$/;

export interface ScenarioDocument {
  readonly file: string;
  readonly root: MapNode;
  /** The file before its placeholders were filled in. */
  readonly unexpanded: MapNode;
  readonly timelineEnd: number;
  readonly cluster: LoadedCluster;
  /** The matrix values of this scenario, which are added to its title. */
  readonly cell: ScenarioModel['cell'];
  readonly axes: FailsSource['axes'];
  readonly title: string;
  readonly use: ScopeContext['use'];
  readonly written: StepSources;
  readonly params: readonly Param[];
  /** Parameters from the command line. */
  readonly given: ReadonlyMap<string, string>;
  readonly values: MapNode;
  readonly uptime: UptimeSetting | undefined;
}

/** Returns the model and adds all problems to `problems`. A model with problems must not run. */
export function readScenario(source: ScenarioDocument, problems: Problem[]): ScenarioModel {
  const { file, root, unexpanded, cell, axes, written } = source;
  const { model: cluster, registry, stages, tooLarge } = source.cluster;

  const notes: LocatedNote[] = [];
  const waivers = source.cluster.waivers.filter(({ code }) => Object.hasOwn(RULES, code));
  const stepWaivers: StepWaiver[] = [];
  const files = new Map([[file, unexpanded]]);
  const use: ScopeContext['use'] = (...args) => {
    const used = source.use(...args);
    if (used) files.set(used.file, used.root);
    return used;
  };

  const scope = new Scope(cluster, registry, problems, {
    use,
    written,
    notes,
    waivers,
    stepWaivers,
    chain: [file],
    outerKeyHint: (key) => otherLevelHint(key, 'step'),
  });
  const read = <K extends keyof typeof SCENARIO_KEYWORDS>(key: K) =>
    readKeyword(SCENARIO_KEYWORDS, key, root, scope);

  checkKeys(root, SCENARIO_KEYS, msg`[scenario] a scenario`, scope, (key) =>
    otherLevelHint(key, 'scenario'),
  );
  checkSelectors(source, scope);

  const name = read('name') ?? file.replace(DIRECTORY_PREFIX, '').replace(YAML_EXTENSION, '');
  const startState = readStart(root, stages, scope);
  if (tooLarge && startState.image !== 'bare') scope.problem(tooLarge);

  for (const problem of listSurprises(source.cluster, startState.start))
    notes.push(noteFromProblem('cluster', problem));

  const uptime = readUptime(source, startState.start, scope);
  const bindings = read('let') ?? [];
  const workloads = readWorkloads(root, scope);

  // Continuous checks see only names bound before the timeline; final checks see all names.
  const always = read('always') ?? [];
  const never = read('never') ?? [];
  const whenever = read('whenever');
  const sometimes = read('sometimes') ?? [];
  const timelineEntry = entryOf(root, 'timeline');
  const timeline = timelineEntry ? readSteps(timelineEntry.value, scope, '`timeline`') : [];
  const without = readDisabledInvariants(selectExemptions(root, { areWaivers: false }), scope);
  waivers.push(...readWaivers(selectExemptions(root, { areWaivers: true }), scope));
  checkExercise(root, timeline, scope);

  const eventually = read('eventually') ?? [];
  waivers.push(...placeStepWaivers(stepWaivers, written));
  observeSingleBraces([...files.values()], startState.setup, scope);
  observeMatrix(unexpanded, scope);
  notes.push(...judgeSuspectNames(source.cluster, [...startState.setup, ...timeline], scope));
  const steps = [...startState.setup, ...timeline, ...eventually.flatMap((goal) => goal.steps)];
  observeMisspeltAbsences(steps, { always, never, whenever, sometimes }, scope);

  const givenAt = ({ name, at }: Param) => (source.given.has(name) ? at : undefined);
  observeParams(unexpanded, source.params, givenAt, scope);
  const clusterWarnings = listAdvice(source.cluster);

  return {
    file,
    name: `${name}${source.title}`,
    at: (entryOf(root, 'name') ?? root.entries[0])?.keyAt ?? root.at,
    clusterAt: entryOf(root, 'cluster')?.keyAt,
    note: read('note'),
    tags: read('tags') ?? [],
    cell,
    params: Object.fromEntries(source.given),
    seed: read('seed') ?? DEFAULT_SEED,
    skip: read('skip'),
    cluster,
    writtenKeys: listWrittenKeys(source.cluster.origins),
    ...(clusterWarnings.length > 0 && { clusterWarnings }),
    ...startState,
    ...(cluster.programs && entryOf(source.cluster.root, 'stages') && { hasOwnStages: true }),
    ...(uptime && { uptime, ...placeOfUptime(stagePath(startState.start, stages) ?? []) }),
    bindings,
    workloads,
    timeline,
    timelineLines: { first: timeline[0]?.firstLine ?? 1, last: source.timelineEnd },
    always,
    never,
    ...(whenever && { whenever }),
    eventually,
    sometimes,
    seedLimits: read('over-seeds') ?? [],
    without,
    nemesis: readNemesis(root, scope),
    exercise: read('exercise'),
    fails: readFails({ root, steps: timeline, eventually, without, cell, axes }, scope),
    ...(notes.length > 0 && { notes }),
    ...(waivers.length > 0 && { waivers }),
  };
}

/** These warnings count only after the built-in `running` stage. Otherwise the timeline may set up the daemons itself. */
function listSurprises(
  { stages, warnings, waivedWarnings }: LoadedCluster,
  start: string,
): Problem[] {
  const usesBuiltInStart = stagePath(start, stages)?.some(
    ({ name, at }) => name === 'running' && !at,
  );
  return usesBuiltInStart
    ? [...warnings, ...waivedWarnings].filter(({ code }) => SURPRISES.includes(code))
    : [];
}

/** Validates parameters of type `selector`. Unlike other parameters, they need the cluster's hosts. */
function checkSelectors({ params, values }: ScenarioDocument, scope: Scope): void {
  for (const { name, type } of params) {
    const value = entryOf(values, name)?.value;
    if (type === 'selector' && value) readSelector(value, scope);
  }
}

/** The stage at which the timeline begins. */
function readStart(root: MapNode, stages: Stages, scope: Scope) {
  const node = scope.scalarAt(root, 'start', msg`[name-stage] the name of a stage`);
  const start = node?.text ?? defaultStage(stages.values());
  const path = stagePath(start, stages);
  if (path) return { start, ...initialState(path) };
  // An invalid stage definition has already been reported.
  if (node && !stages.has(start)) scope.problem(unknownStageProblem(start, stages, node.at));
  return { start, image: 'configured' as const, setup: [] };
}

/** In order of precedence: `--uptime`, the scenario, the cluster, the configuration file or the default. */
function readUptime(
  { root, cluster, uptime: setting }: ScenarioDocument,
  start: string,
  scope: Scope,
): ScenarioModel['uptime'] {
  const writtenUptime = readKeyword(SCENARIO_KEYWORDS, 'uptime', root, scope);
  if (STAGES_BEFORE_RUNNING.includes(start)) {
    if (writtenUptime?.max)
      scope.report('cluster/not-running', { start }, entryOf(root, 'uptime')!.keyAt);
    return undefined;
  }
  return setting?.overrides
    ? setting.range
    : (writtenUptime ?? cluster.model.uptime ?? setting?.range);
}

/** The scenario with one kind of the entries of its `without`: those with `warning`, or those with `invariant`. */
function selectExemptions(root: MapNode, { areWaivers }: { areWaivers: boolean }): MapNode {
  const isWaiver = (item: SourceNode) =>
    item.kind === 'map' && entryOf(item, 'warning') !== undefined;
  const items = itemsAt(root, 'without').filter((item) => isWaiver(item) === areWaivers);
  return {
    ...root,
    entries: [{ key: 'without', keyAt: root.at, value: { kind: 'list', items, at: root.at } }],
  };
}

function readDisabledInvariants(root: MapNode, scope: Scope): ScenarioModel['without'] {
  const names = [...scope.registry.invariants.keys()];
  const exemptions = readExemptions(root, 'invariant', 'zookeeper/agreement', scope);
  return exemptions.flatMap(({ name: { text, at }, because }) => {
    const matching = expandNamePattern(text, names);
    if (matching.length > 0) return matching.map((invariant) => ({ invariant, because }));
    const hint = unknownNameHint(text, names, 'invariants');
    return scope.report('language/unknown-invariant', { name: text }, at, hint) ?? [];
  });
}

function listAdvice({ warnings, registry, imported, root }: LoadedCluster): ClusterWarning[] {
  // A warning without a specific location defaults to the `hosts` key. Drop that location, since it would mislead.
  const defaultPlace = entryOf(root, 'hosts')?.keyAt;
  const placeOf = (at: Span) => (imported ? imported.placeInSource(at) : at);
  const advice = warnings.filter(({ code }) => registry.advice.has(code));
  return uniqueBy(advice, ({ message }) => message).map(({ code, facts, message, hint, at }) => ({
    code,
    ...(facts && { facts }),
    message,
    hint,
    at: at === defaultPlace ? undefined : placeOf(at),
  }));
}
