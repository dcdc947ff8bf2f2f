/**
 * Watches `always`, `never`, `sometimes` and `whenever` for a timeline or a group.
 *
 * Each check is recorded as a signal from the constructor on. A sample that violates `always` or `never` fails the run
 * at once. Periods in which a check was unknown are judged at the end, by `close` and then `closeMeasures`. `sometimes`
 * fails nothing here: its results are returned as `sightings`.
 */

import { concat, messageAt, msg, render, type Text, term } from '../../base/errors/message.ts';
import type { Truth } from '../../base/util/truth.ts';
import { isLatencyMeasure } from '../../plugin/declarations/workload.ts';
import type { Verdict } from '../../plugin/matchers/world.ts';
import type { Sighting } from '../../result/result.ts';
import {
  MONITOR_KEYWORDS,
  type MonitoredChecks,
  type MonitorKeyword,
} from '../../scenario/monitors.ts';
import { type Check, leaves, type Whenever } from '../../scenario/step-parts.ts';
import { formatSeconds } from '../../simulator/kernel/time.ts';
import type { EventRef } from '../../simulator/kernel/trace.ts';
import type { TruthSignal } from '../temporal/signal.ts';
import { always, never, sometimes, type Throughout } from '../temporal/throughout.ts';
import type { BoundNames } from '../view/names.ts';
import type { StepView } from '../view/step-view.ts';
import { CheckRun, evidenceEvents } from './check-run.ts';
import { observeDoubts, observeMonitored } from './signal-observations.ts';
import { SignalRecording } from './signal-recording.ts';
import { isSubjectNamedElsewhere } from './subjects.ts';
import { type MonitorContext, WheneverMonitor } from './whenever.ts';

type CheckKeyword = Exclude<MonitorKeyword, 'whenever'>;

const CHECK_KEYWORDS = MONITOR_KEYWORDS.filter((word) => word !== 'whenever');
const JUDGES = { always, never };

interface MonitoredCheck {
  readonly word: CheckKeyword;
  readonly check: Check;
  readonly recording: SignalRecording;
  /** Describes the check's subject for as long as it has never existed. Undefined once it has been found. */
  absent: string | undefined;
  saw: Text;
  /** The verdict from which `absent` and `saw` were taken. */
  verdict?: Verdict<Truth>;
  /** The hosts that had power when the watch began. */
  readonly powered: readonly string[];
}

export class Monitor {
  private readonly checks: readonly MonitoredCheck[];
  private readonly rules: readonly WheneverMonitor[];

  /** Resolves the selectors, and takes the first samples. `group` is the path of the group. @throws SelectionError */
  constructor(
    private readonly context: MonitorContext,
    monitored: MonitoredChecks,
    names: BoundNames,
    readonly group?: string,
  ) {
    // A later `let` must not change what is watched.
    const monitorNames = names.branch();
    this.checks = CHECK_KEYWORDS.flatMap((word) =>
      (monitored[word] ?? []).map((check) => this.startRecording(word, check, monitorNames)),
    );
    for (const { recording } of this.checks) recording.sample();
    this.rules = (monitored.whenever ?? []).map(
      (rule) => new WheneverMonitor(context, rule, monitorNames, group),
    );
  }

  /** Waits for the answers that are due, and judges each signal. Checks of measures are left to `closeMeasures`. */
  async close(): Promise<void> {
    await this.awaitAnswers();
    await Promise.all(this.rules.map((rule) => rule.close()));
    for (const entry of this.checks) if (!entry.recording.run.readsMeasure) this.finish(entry);
  }

  /** Like {@link close} and {@link closeMeasures}, but keeps watching. */
  async judgeSoFar(): Promise<void> {
    await this.awaitAnswers();
    for (const entry of this.checks) {
      if (entry.recording.run.readsMeasure) this.sampleMeasure(entry);
      this.judge(entry);
    }
    for (const rule of this.rules) rule.observeSoFar();
  }

  /** The rules of `whenever` with an open window. */
  get unansweredRules(): Whenever[] {
    return this.rules.filter(({ isAnswerDue }) => isAnswerDue).map(({ rule }) => rule);
  }

  /** Whether a check still waits for the first answer of a host. */
  get isStarting(): boolean {
    return this.recordings.some(({ truth }) => truth === undefined);
  }

  /** The checks of `always` and `never` that lack the evidence to count as held until now. */
  get unobservedChecks(): Check[] {
    const isUnobserved = (entry: MonitoredCheck) => {
      const { word, recording } = entry;
      if (word === 'sometimes') return false;
      if (recording.run.readsMeasure && recording.truth === 'unknown') return true;
      return JUDGES[word](signalOf(entry)).kind !== 'held';
    };
    return this.checks.filter(isUnobserved).map(({ check }) => check);
  }

  private get recordings(): SignalRecording[] {
    return [
      ...this.checks.map(({ recording }) => recording),
      ...this.rules.map(({ condition }) => condition),
    ];
  }

  private async awaitAnswers(): Promise<void> {
    const { timeline } = this.context;
    const { rules, recordings } = this;
    // A host reports a changed file or view right after the event that ended the last step.
    if (recordings.some(({ run }) => run.asksHosts)) await timeline.sleepUntil(timeline.now + 1);
    for (const recording of recordings) await recording.begun();
    // Windows that open during this wait get their answer too. Later ones could go on for ever.
    await Promise.all(rules.map((rule) => rule.answered()));
  }

  /** Judges the watched measures. Call it after the workloads have stopped, since only then some have their value. */
  closeMeasures(): void {
    for (const entry of this.checks) {
      if (!entry.recording.run.readsMeasure) continue;
      this.sampleMeasure(entry);
      this.finish(entry);
    }
  }

  private sampleMeasure(entry: MonitoredCheck): void {
    const { word, recording } = entry;
    recording.sampleLast();
    if (word !== 'sometimes' && recording.truth === 'unknown')
      this.failUnlessHeld(entry, { kind: 'unobserved', since: recording.samples.at(-1)!.time });
  }

  /** Returns a new view with the hosts and the time window of the check at this place. */
  viewOf({ at }: Check): StepView {
    return this.checks.find(({ check }) => check.at === at)!.recording.run.world.copy();
  }

  get sightings(): Sighting[] {
    return this.checks
      .filter(({ word }) => word === 'sometimes')
      .map(({ check, recording, saw }) => {
        const seenAt = sometimes(recording.signal);
        const seenMs = seenAt === undefined ? undefined : seenAt / 1_000;
        return render({ check: check.title, at: check.at, seenMs, saw });
      });
  }

  private startRecording(word: CheckKeyword, check: Check, names: BoundNames): MonitoredCheck {
    const { context } = this;
    const label = context.randomLabels.of(check, 'monitor', this.group);
    const world = context.stepView({ names }, label, context.timeline.now);
    if (word === 'sometimes') world.newFromUs = context.timeline.now;
    else world.measuring = 'so far';

    const run = new CheckRun(context, [check], world, { isMonitored: true });
    const recording = new SignalRecording(context.timeline, run, {
      onSample: (verdict, record) => this.onSample(entry, verdict, record),
      onError: (error) => context.failed(error, check.at, undefined),
    });

    const powered = world.hostNames.filter((host) => world.isPowered(host));
    const entry: MonitoredCheck = {
      word,
      check,
      recording,
      powered,
      absent: 'nothing happened',
      saw: '',
    };
    return entry;
  }

  private onSample(
    entry: MonitoredCheck,
    verdict: Verdict<Truth>,
    about: EventRef | undefined,
  ): void {
    const { word, recording } = entry;
    const isNew = verdict !== entry.verdict;
    entry.verdict = verdict;
    if (isNew && entry.absent !== undefined) entry.absent = verdict.absent;

    if (word === 'sometimes') {
      if (isNew) entry.saw = messageAt(verdict, 'saw');
      if (verdict.holds === true) recording.stop();
      return;
    }

    // Only true can violate `never`, and only false `always`. Judging the whole signal at other samples would be slow.
    const violatingTruth = word === 'never';
    if (verdict.holds === violatingTruth)
      this.failUnlessHeld(entry, JUDGES[word](recording.signal), about);
  }

  private finish(entry: MonitoredCheck): void {
    entry.recording.sample();
    this.judge(entry);
    entry.recording.close();
  }

  private judge(entry: MonitoredCheck): void {
    const { word, recording } = entry;
    if (word === 'sometimes') {
      const seenAt = sometimes(recording.signal);
      if (seenAt !== undefined)
        observeDoubts(this.context.observe, recording.doubtsIn(seenAt, seenAt));
    } else {
      this.failUnlessHeld(entry, JUDGES[word](signalOf(entry)));
      if (this.context.timeline.endedAt === undefined) this.observeEnd(entry);
    }
  }

  private observeEnd({ word, check, recording, absent }: MonitoredCheck): void {
    const { observe, scenario } = this.context;
    const subject = { title: `${word}: ${check.title}`, at: check.at };
    observeMonitored(observe, recording, subject);

    const isNamedElsewhere = absent !== undefined && isSubjectNamedElsewhere(check, scenario);
    const readsOnlyEvents = leaves([check]).every(({ expectation }) => expectation === 'event');
    observe({ kind: 'monitor-ended', absent, isNamedElsewhere, readsOnlyEvents }, subject);
  }

  private failUnlessHeld(
    { word, check, recording }: MonitoredCheck,
    result: Throughout,
    about?: EventRef,
  ): void {
    const { context } = this;
    if (result.kind === 'held') return;

    const verdict = recording.run.evaluate();
    context.fail({
      kind: word,
      group: this.group,
      message: describeFailure(word, check, result),
      at: check.at,
      expected: concat`${term(word)} ${check.title}`,
      actual: messageAt(verdict, 'saw'),
      evidence: evidenceEvents(verdict),
      // For the latency plot. Other violations would be read as a service that did not recover.
      violations: verdict.violations?.filter(
        (violation) => violation.kind === 'measure' && isLatencyMeasure(violation.measure),
      ),
      znode: recording.run.failingZnode,
      countedKinds: recording.run.countedKinds,
      about,
    });
  }
}

/**
 * Returns the signal to judge. If the first step cuts a host's power, a check of its files begins as unknown. The
 * host's first answer still shows the state before that, so it is added as the opening sample.
 */
function signalOf({ recording, powered }: MonitoredCheck): TruthSignal {
  const { signal, run } = recording;
  const [firstSample] = signal.samples;
  if (firstSample?.truth !== 'unknown' || !run.readsOnlyDisks) return signal;
  const opening = { time: firstSample.time, truth: run.evaluateFirstAnswers(powered) };
  return { ...signal, samples: [opening, ...signal.samples] };
}

function describeFailure(word: CheckKeyword, { title }: Check, result: Throughout): Text {
  if (result.kind === 'unobserved')
    return msg`[unknown-until-end] from ${formatSeconds(result.since)} until the end, this check could not be evaluated: ${title}`;
  return word === 'always'
    ? msg`[no-longer-holds] an \`always\` check became false: ${title}`
    : msg`[happened] a \`never\` check became true: ${title}`;
}
