/**
 * Evaluates a step's checks, and evaluates each again only when something that it has read has changed.
 *
 * A leaf is a single check, as opposed to `not`, `any` or `all`. A probe is a standing query to a host, such as for a
 * file's content, which the host answers again when the result changes.
 *
 * The constructor sends the probes. For each sample, call `askFurther` and then, if `ready`, `evaluate`. Most getters
 * describe the last evaluation. `close` withdraws the probes. `SignalRecording` drives this cycle.
 */

import { messageAt, render } from '../../base/errors/message.ts';
import type { Observation } from '../../base/observation.ts';
import { every, not, some, type Truth } from '../../base/util/truth.ts';
import type {
  BoundValues,
  ExpectationDefinition,
  Options,
  Probe,
  Verdict,
} from '../../plugin/declarations/define.ts';
import { unqualifiedName } from '../../plugin/loading/registry.ts';
import { BUILT_IN_PLUGINS } from '../../plugin/loading/reserved.ts';
import { bindMatchers, combineVerdicts, describedBy } from '../../plugin/matchers/verdict.ts';
import { expandOptionPlaceholders } from '../../plugin/values/bound-options.ts';
import type { Values } from '../../plugin/values/types.ts';
import { type Check, type Leaf, leaves } from '../../scenario/step-parts.ts';
import type { EventRef } from '../../simulator/kernel/trace.ts';
import type { CheckSubject } from '../failure-draft.ts';
import type { RunContext } from '../run-context.ts';
import { UnknownHolders } from '../view/holders.ts';
import type { MonitoredProbe, ProbeMonitor } from '../view/probe-monitor.ts';
import type { Reads } from '../view/reads.ts';
import { SelectionError } from '../view/selection.ts';
import type { StepView, UnclearSelection } from '../view/step-view.ts';
import { askServers, properVerdict } from './answers.ts';
import {
  eventKindsReadByChecks,
  hasChangingSelector,
  pluginPartOf,
  pluginsNamedBy,
} from './check-needs.ts';
import type { OpenQuestion } from './client-evidence.ts';
import { leavesNeedingNewLines } from './new-lines.ts';

interface PreparedCheck {
  readonly definition: ExpectationDefinition;
  readonly world: StepView;
  /** The options, with placeholders filled in when the step began. */
  readonly options: BoundValues<Options>;
  /** Set if only the log lines from this time on count. */
  readonly newFromUs: number | undefined;
  probes: readonly Probe[];
  /** The open queries to hosts: one for each item of `probes`, followed by one for each item of `furtherProbes`. */
  openProbes: readonly MonitoredProbe[];
  furtherProbes?: readonly Probe[];
  /** Set while a selector of a check that follows the cluster finds nothing. */
  unselected?: Verdict<Truth> | undefined;
  verdict?: Verdict<Truth>;
  /** For a `cluster: serving` that clients must confirm: its value according to the servers' states alone. */
  servers?: OpenQuestion['servers'] | undefined;
  /** What `verdict` and `furtherProbes` were computed from. */
  readonly reads: Readonly<Record<'verdict' | 'further', Reads>>;
}

/** What a check has observed about its own verdict. */
export interface CheckDoubt {
  readonly check: Leaf;
  readonly observation: Observation;
}

export interface CheckRunOptions {
  /** If set, the queries leave the trace as it is, and the checks get no notes. */
  readonly onQuietAnswer?: () => void;
  /** Whether the checks are monitored over a period. A selector that picks hosts at random then gets a note. */
  readonly isMonitored?: boolean;
  /** Selectors such as `leader Role` follow the cluster, instead of keeping their first hosts. */
  readonly follows?: boolean;
}

const COMBINATORS = {
  all: every,
  any: some,
  not: (truths: readonly Truth[]) => not(every(truths)),
};

type CheckContext = Pick<
  RunContext,
  'registry' | 'view' | 'observe' | 'namedSubjects' | 'clientEvidence'
> & {
  readonly probes: Pick<ProbeMonitor, 'ask' | 'forget'>;
};

export class CheckRun {
  /** Whether `reselect` can change anything. */
  readonly follows: boolean;
  private readonly prepared = new Map<Leaf, PreparedCheck>();
  /** What the selectors and `probes` were computed from. */
  private readonly selectionReads: Reads;
  /** The verdict of all checks, until one of them is evaluated again. */
  private combinedVerdict: Verdict<Truth> | undefined;
  /** Caches `ready`. Cleared when a query or its answer changes. */
  private isReady: boolean | undefined;
  private isJudged = false;

  /** Resolves the selectors, and sends each host its queries. @throws SelectionError, PlaceholderNumberError */
  constructor(
    private readonly context: CheckContext,
    readonly checks: readonly Check[],
    readonly world: StepView,
    private readonly settings: CheckRunOptions = {},
  ) {
    const { registry } = context;
    const { tracker } = context.view;
    this.selectionReads = tracker.reads();
    this.follows = settings.follows === true && hasChangingSelector(checks);
    const needNewLines = leavesNeedingNewLines(checks, world);

    for (const leaf of leaves(checks)) {
      const filled = expandOptionPlaceholders(leaf.options as Values<Options>, world.names.text);
      const { definition, plugin } = registry.expectations.get(leaf.expectation)!;
      const options = bindMatchers(definition.options, filled, world);
      const kinds = [...eventKindsReadByChecks(registry, [leaf])];
      const pluginView = world.forPlugin(plugin, 0, {
        name: leaf.expectation,
        kinds: new Set(kinds.filter((kind) => registry.events.has(kind))),
        onUnclear: (selection) => this.observeSelection(leaf, selection),
      });
      const reads = { verdict: tracker.reads(), further: tracker.reads() };

      // A user's check may also depend on its closures, unless it declares `tracked`. Closing its reads turns caching
      // off, so it is evaluated every time.
      if (!definition.tracked && !BUILT_IN_PLUGINS.includes(plugin))
        for (const readSet of [this.selectionReads, reads.verdict, reads.further]) readSet.close();
      this.prepared.set(leaf, {
        definition,
        world: pluginView,
        options,
        newFromUs: needNewLines.includes(leaf) ? world.newFromUs : undefined,
        probes: [],
        openProbes: [],
        reads,
      });
      this.declareSubject(leaf);
    }
    this.updateProbes();
  }

  private declareSubject(leaf: Leaf): void {
    const { definition, options, world } = this.prepared.get(leaf)!;
    if (!definition.namedSubject || this.settings.onQuietAnswer) return;

    const subjectName = String(options[unqualifiedName(leaf.expectation)]);
    const find = () => definition.namedSubject?.(options, world);
    this.context.namedSubjects.add(leaf, subjectName, find);
  }

  get isSelectionCurrent(): boolean {
    return this.selectionReads.areCurrent;
  }

  /** Resolves the selectors again, and returns whether they have found other hosts. */
  reselect(): boolean {
    if (this.isSelectionCurrent) return false;
    const before = this.world.selection;
    this.selectionReads.track(() => {
      for (const check of this.prepared.values()) {
        check.world.reselect();
        this.invalidate(check);
      }
      this.updateProbes();
    });
    return this.world.selection !== before;
  }

  get readsMeasure(): boolean {
    return [...this.prepared.keys()].some(({ expectation }) => expectation === 'measure');
  }

  /** Whether all checks read files or logs, which cannot change while their host has no power. */
  get readsOnlyDisks(): boolean {
    return [...this.prepared.values()].every(
      ({ probes }) => probes.length > 0 && probes.every(({ kind }) => kind !== 'view'),
    );
  }

  /** The pairs of a check and a host on which it held in the last evaluation. */
  get holdsOn(): string[] {
    return [...this.prepared.values()].flatMap(({ verdict }, at) =>
      (verdict?.holdsOn ?? []).map((host) => `${at} ${host}`),
    );
  }

  /** Whether these checks held in the last evaluation only because of a state that ends by itself. */
  isTransient(checks = this.checks): boolean {
    const lastingTruth = ({ verdict }: PreparedCheck) =>
      verdict!.isTransient ? 'unknown' : verdict!.holds;
    return this.truthWith(lastingTruth, checks) === 'unknown';
  }

  get showsSetback(): boolean {
    return [...this.prepared.values()].some(({ verdict }) => verdict?.isSetback);
  }

  get showsRoutine(): boolean {
    return [...this.prepared.values()].some(({ verdict }) => verdict?.isRoutine);
  }

  get asksHosts(): boolean {
    return [...this.prepared.values()].some(({ openProbes }) => openProbes.length > 0);
  }

  /** Whether every query sent to a host has been answered at least once. */
  get ready(): boolean {
    this.isReady ??= [...this.prepared.values()].every(({ probes, openProbes }) =>
      openProbes.every(({ answered }, at) => answered || isDetail(probes[at])),
    );
    return this.isReady;
  }

  /** Updates each check's follow-up queries (`furtherProbes`), which depend on the answers to its first queries. */
  askFurther(): void {
    const { probes: probeMonitor } = this.context;
    for (const check of this.prepared.values()) {
      const { definition, options, world, reads, furtherProbes = [] } = check;
      if (!definition.furtherProbes || check.unselected) continue;
      if (reads.further.areCurrent) continue;

      const initialProbes = check.openProbes.slice(0, check.probes.length);
      if (!initialProbes.every(({ answered }) => answered)) continue;

      const answers = initialProbes.map(({ answer }) => answer);
      const probes = reads.further.track(() =>
        definition.furtherProbes!(options, world, answers, check.probes),
      );
      if (JSON.stringify(probes) === JSON.stringify(furtherProbes)) continue;

      for (const probe of check.openProbes.slice(initialProbes.length)) probeMonitor.forget(probe);
      check.furtherProbes = probes;
      check.openProbes = [...initialProbes, ...this.send(check, probes)];
    }
  }

  /**
   * Returns the verdict of all checks together; all must hold. Its `saw` describes the failed checks. It is the same
   * object for as long as no check has to be evaluated again.
   */
  evaluate(): Verdict<Truth> {
    for (const [leaf, check] of this.prepared)
      if (!check.reads.verdict.areCurrent) this.evaluateLeaf(leaf, check);
    if (this.combinedVerdict) return this.combinedVerdict;
    this.combinedVerdict = combineVerdicts(this.checks.map((check) => this.verdictOf(check)));
    if (!this.settings.onQuietAnswer && !this.isJudged)
      this.context.clientEvidence.rely(this, this.questionForClients());
    return this.combinedVerdict;
  }

  /** Stops asking clients to confirm `cluster: serving`. Later evaluations only describe the verdict. */
  endJudging(): void {
    this.isJudged = true;
    this.context.clientEvidence.release(this);
  }

  /** Finds a `cluster: serving` whose clients can change the verdict of all checks. */
  private questionForClients(): OpenQuestion | undefined {
    const [check, prepared] = [...this.prepared].find(([, { servers }]) => servers) ?? [];
    if (!check || !prepared?.servers) return undefined;
    const truthIf = (canWrite: boolean) =>
      this.truthWith(({ servers, verdict }) => (servers ? canWrite : verdict!.holds));
    return truthIf(true) === truthIf(false) ? undefined : { check, servers: prepared.servers };
  }

  /** Evaluates the first answers of the hosts, of which only `powered` had power when they were asked. */
  evaluateFirstAnswers(powered: readonly string[]): Truth {
    const truthOf = (check: Check): Truth => {
      if (check.kind !== 'check') return COMBINATORS[check.kind](check.checks.map(truthOf));
      const { definition, options, world, openProbes, probes } = this.prepared.get(check)!;
      const earlierWorld = Object.create(world, {
        isPowered: { value: (host: string) => powered.includes(host) },
      });
      const answers = openProbes.map(({ firstAnswer = null }) => firstAnswer);
      return verdictFrom(check, () => definition.check(options, earlierWorld, answers, probes))
        .holds;
    };
    return every(this.checks.map(truthOf));
  }

  /**
   * The checks whose last verdict is probably not what their author meant (they have a `doubt`), provided that the
   * intended readings together would change the combined verdict. In `any: [a, b]`, a doubt about `a` thus does not
   * count while `b` clearly holds.
   */
  get doubts(): CheckDoubt[] {
    const doubts = [...this.prepared].flatMap(([check, { verdict }]) =>
      verdict?.doubt && verdict.doubt.meant !== verdict.holds
        ? { check, observation: verdict.doubt.observation }
        : [],
    );
    if (doubts.length === 0) return doubts;

    const intendedTruth = this.truthWith(({ verdict }) => verdict!.doubt?.meant ?? verdict!.holds);
    return intendedTruth === this.combinedVerdict?.holds ? [] : doubts;
  }

  /** The values that `<… as name>` has matched. */
  get captured(): Readonly<Record<string, string>> {
    return this.world.captured;
  }

  get failing(): Check | undefined {
    this.evaluate();
    return this.checks.find((check) => this.verdictOf(check).holds !== true);
  }

  /** The znode that the failing check is about, if any. */
  get failingZnode(): string | undefined {
    const { failing } = this;
    return leaves(failing ? [failing] : this.checks)
      .map((leaf) => this.prepared.get(leaf)!.options.znode)
      .find((path) => typeof path === 'string');
  }

  get subject(): CheckSubject {
    const plugins = pluginsNamedBy(this.context.registry, this.checks);
    return { hosts: this.world.targetHosts(), plugins };
  }

  /** The kinds of events that the checks count. */
  get countedKinds(): string[] {
    const kinds = leaves(this.checks)
      .filter(({ expectation }) => expectation === 'event')
      .map((leaf) => String(this.prepared.get(leaf)!.options.event));
    return [...new Set(kinds)];
  }

  close(): void {
    this.endJudging();
    this.selectionReads.close();
    for (const { openProbes, reads } of this.prepared.values()) {
      for (const probe of openProbes) this.context.probes.forget(probe);
      reads.verdict.close();
      reads.further.close();
    }
  }

  /**
   * Resolves each check's selectors, and replaces its probes if they have changed. All selectors are resolved before
   * anything is sent, so an error leaves no new probe open.
   */
  private updateProbes(): void {
    const { probes: probeMonitor } = this.context;
    const wantedProbes = [...this.prepared.values()].map((check) => {
      const { definition, options, world, newFromUs } = check;
      check.unselected = undefined;

      try {
        for (const selector of definition.selectors?.(options) ?? [])
          if (selector) world.hosts(selector);
        const probes = definition.probes?.(options, world) ?? [];
        if (newFromUs === undefined) return { check, probes };
        return { check, probes: probes.map((probe) => ({ ...probe, newFromUs })) };
      } catch (error) {
        check.unselected = this.verdictWithoutSelection(error);
        return { check, probes: [] };
      }
    });

    for (const { check, probes } of wantedProbes) {
      if (JSON.stringify(probes) === JSON.stringify(check.probes)) continue;
      for (const probe of check.openProbes) probeMonitor.forget(probe);
      check.probes = probes;
      check.furtherProbes = [];
      check.openProbes = this.send(check, probes);
    }
  }

  private send(check: PreparedCheck, probes: readonly Probe[]): MonitoredProbe[] {
    const { onQuietAnswer } = this.settings;
    const onChange = () => this.invalidate(check);
    onChange();
    return probes.map((probe) => {
      const onAnswer = isDetail(probe) ? () => {} : onQuietAnswer;
      return this.context.probes.ask(probe, onAnswer, onChange);
    });
  }

  /** The selectors, the queries or the answers of a check have changed. */
  private invalidate({ reads }: PreparedCheck): void {
    reads.verdict.invalidate();
    reads.further.invalidate();
    this.isReady = undefined;
  }

  /** A selector that follows the cluster may find nothing for a while, as `leader` in an election. @throws error */
  private verdictWithoutSelection(error: unknown): Verdict<Truth> {
    if (!this.follows || !(error instanceof SelectionError)) throw error;
    return render({ holds: 'unknown' as const, saw: messageAt(error, 'message') });
  }

  private observeSelection(leaf: Leaf, selection: UnclearSelection): void {
    const { onQuietAnswer, isMonitored = false } = this.settings;
    if (onQuietAnswer) return;

    const observation =
      selection.kind === 'random-choice'
        ? { ...selection, isMonitored }
        : { ...selection, followsCluster: this.follows };
    this.context.observe(observation, leaf);
  }

  /** The verdict of one of the checks in the last evaluation. */
  verdictOf(check: Check): Verdict<Truth> {
    if (check.kind === 'check') return this.prepared.get(check)!.verdict!;
    const verdicts = check.checks.map((inner) => this.verdictOf(inner));
    if (check.kind === 'all') return combineVerdicts(verdicts);
    const holds = COMBINATORS[check.kind](verdicts.map((verdict) => verdict.holds));
    return describedBy(verdicts, holds);
  }

  /** The truth of all checks, if each had this value. */
  private truthWith(truthOfLeaf: (check: PreparedCheck) => Truth, checks = this.checks): Truth {
    const truthOf = (check: Check): Truth =>
      check.kind === 'check'
        ? truthOfLeaf(this.prepared.get(check)!)
        : COMBINATORS[check.kind](check.checks.map(truthOf));
    return every(checks.map(truthOf));
  }

  private evaluateLeaf(leaf: Leaf, check: PreparedCheck): void {
    const { definition, world, options, openProbes, probes, reads } = check;

    const evaluate = () =>
      check.unselected ??
      askServers(openProbes, this.context.view, (answers) =>
        verdictFrom(leaf, () => definition.check(options, world, answers, probes)),
      );

    this.combinedVerdict = undefined;
    try {
      check.verdict = reads.verdict.track(() => {
        const verdict = evaluate();
        const isServing = pluginPartOf({ expectation: leaf.expectation, options }) === 'writes';
        check.servers = isServing ? answerLeftToClients(verdict.holds, world) : undefined;
        return check.servers ? this.context.clientEvidence.decide(verdict) : verdict;
      });
    } catch (error) {
      check.verdict = this.verdictWithoutSelection(error);
    }
  }
}

/**
 * Returns the servers' answer if clients must confirm it. False is final, and so is unknown if no plugin has a client.
 */
function answerLeftToClients(servers: Truth, world: StepView): PreparedCheck['servers'] {
  if (servers !== 'unknown') return servers || undefined;
  return world.systems.some(({ writes }) => writes?.attempt) ? servers : undefined;
}

function verdictFrom({ expectation }: Leaf, check: () => Verdict<Truth>): Verdict<Truth> {
  try {
    return properVerdict(expectation, check());
  } catch (error) {
    if (!(error instanceof UnknownHolders)) throw error;
    return render({ holds: 'unknown' as const, saw: messageAt(error, 'message') });
  }
}

/** Whether the answer only describes a verdict. Such a probe is not traced, and the check does not wait for it. */
function isDetail(probe: Probe | undefined): boolean {
  return probe?.kind === 'view' && probe.isDetail === true;
}

export function evidenceEvents({ evidence = [] }: Verdict<Truth>): EventRef[] {
  return evidence.map(({ hostIndex, sequence }) => ({ lane: hostIndex, sequence }));
}
