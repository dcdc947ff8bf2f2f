/**
 * `quorate explore`: runs storms, steers later ones by their coverage, and shrinks those that fail. docs/explore.md
 * describes the result.
 *
 * A "storm" is a generated scenario with faults, and a "trial" is one run of it. Storms are numbered from 1; number 0
 * is the "calm" run, which adds no fault. The "opening" is the fixed list of storms that come first. Each scenario of a
 * matrix is a "subject", and has its own storm generator, its "guide".
 */

import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import { didYouMean } from '../../core/plugin/values/names.ts';
import type { LoadedScenario } from '../../core/scenario/scenario-loader.ts';
import { RandomStream } from '../../core/simulator/kernel/random.ts';
import type { Shard } from '../../report/reporter.ts';
import { OrderedScheduler } from '../run/pool/ordered-scheduler.ts';
import {
  type Diagnostic,
  diagnostic,
  diagnosticOfCaveat,
  noteFields,
} from '../trials/diagnostic.ts';
import { OPENING_NAMES } from '../trials/identifiers.ts';
import type { TrialRunner } from '../trials/runner.ts';
import { decideVerdict } from '../trials/verdict.ts';
import {
  addCoverage,
  emptyCoverage,
  stormCoverage,
  unstormed,
  untestedReason,
  withStormIn,
  zeros,
} from './coverage.ts';
import type { Coverage, Exploration, StormFinding } from './exploration.ts';
import { diagnose, fixAsConfLayer, type StormDiagnosis } from './finding/causes.ts';
import { FindingCollector, type FindingsListener } from './finding/findings.ts';
import { notesOnAudit } from './history-audit.ts';
import { LastingDoubts } from './lasting-doubts.ts';
import { prepareScenarioUnderTest } from './open-subject.ts';
import { findUnfinishedOpening, openingCases } from './opening-progress.ts';
import { untestedShards } from './real/clients.ts';
import { noteOnDoubt, noteOnPassAlone, noteOnUnconfirmed, notesOnExits } from './real/doubt.ts';
import { RealTrialRunner, removeLogs, saveLogs } from './real/runner.ts';
import { begunOpenings, restOfSeries } from './real/series.ts';
import { describeFailure, SideBySide } from './real/side-by-side.ts';
import { remarkedReleasesOf } from './releases.ts';
import { checkedLoss } from './storm/ending.ts';
import { mayHaveSlowedClients, notesOnSlowClients, withSlowClients } from './storm/slow-clients.ts';
import { type OpeningStorm, type Storm, withoutActions } from './storm/storm.ts';
import { StormGenerator } from './storm/storm-generator.ts';
import { StormQueue, shareOfOpening, stormNumber } from './storm/storm-queue.ts';
import type { ScenarioUnderTest } from './subject.ts';
import { configuredTimeouts, longestTimeout } from './timeouts.ts';
import { StormRunner, type Trial } from './trial.ts';

export interface ExploreOptions {
  /** The number of storms besides the opening, across all shards. */
  readonly runs: number;
  readonly seed: number;
  readonly shard: Shard | undefined;
  readonly jobs: number;
  readonly isGuided: boolean;
  readonly hasOpening: boolean;
  readonly vary: boolean;
  /** Returns true if the exploration should stop at this finding. */
  readonly isEnough: (finding: StormFinding) => boolean;
  readonly verifiesDeterminism: boolean;
  readonly hasTimeLimit?: boolean;
  /** Returns true once no more storms should start. */
  readonly isOver: () => boolean;
}

type StormTotals = Pick<Exploration, 'storms' | 'failed' | 'coverage'>;

export interface ExploreListener extends FindingsListener {
  /** `planned` is the number of storms that the search will run, if that is known. */
  onStorm(totals: StormTotals & { readonly planned?: number }, number: number, trial: Trial): void;
}

export type ExploreResult = StormTotals &
  Pick<Exploration, 'passed' | 'findings' | 'notes' | 'codedNotes' | 'untested' | 'otherHarms'> &
  Pick<
    Exploration,
    | 'longestFaultMs'
    | 'longestTimeout'
    | 'substitutedReleases'
    | 'unconfirmedReleases'
    | 'unconfirmedPatches'
    | 'inconclusive'
    | 'unfinishedOpening'
    | 'skipsOpening'
  >;

/** The number of the run without a fault. */
const CALM_RUN = 0;
const VERIFIED_EVERY = 20;
/** A search that cannot judge its runs should not go on saving their logs for hours. */
const MAX_INCONCLUSIVE = 10;

interface Outcome {
  readonly trial: Trial;
  readonly diagnoses: readonly StormDiagnosis[];
}

/** @throws QuorateError explore/… */
export async function explore(
  scenarios: readonly LoadedScenario[],
  runner: TrialRunner,
  options: ExploreOptions,
  listener: ExploreListener,
): Promise<ExploreResult> {
  const subjects: ScenarioUnderTest[] = [];
  for (const [index, scenario] of scenarios.entries())
    subjects.push(await prepareScenarioUnderTest(scenario, index, runner, options.vary));

  const trials = new StormRunner(runner, subjects);
  const doubts = new LastingDoubts(scenarios.map(({ model }) => model));
  return new Explorer(trials, doubts, options, listener).run(scenarios[0]!.model.file);
}

class Explorer {
  private readonly guides: readonly StormGenerator[];
  private readonly findings: FindingCollector;
  private readonly notes: Diagnostic[];
  /** The names of the caveats that have already been added to `notes`. */
  private readonly notedCaveats = new Set<string>();
  private opening: readonly OpeningStorm[] = [];
  /** The names of the storms of the opening that have run. */
  private readonly ranOpening = new Set<string>();
  private coverage: Coverage;
  private longestFaultMs = 0;
  /** The numbers of the storms that have a verdict. */
  private readonly judgedStorms = new Set<number>();
  private failed = 0;
  private inconclusive = 0;

  constructor(
    private readonly trials: StormRunner,
    private readonly doubts: LastingDoubts,
    private readonly options: ExploreOptions,
    private readonly listener: ExploreListener,
  ) {
    const { subjects } = trials;
    this.guides = subjects.map((subject) => new StormGenerator(subject));
    this.findings = new FindingCollector(trials, listener, options.isOver);
    this.notes = subjects.flatMap(({ notes }) => notes);
    this.coverage = { ...subjects.map(emptyCoverage).reduce(addCoverage), ...unstormed(subjects) };
  }

  async run(path: string): Promise<ExploreResult> {
    const calmTrials = await this.runWithoutFaults(path);
    if (this.failed > 0) {
      const text = 'No storms were run, because the scenario fails even without one.';
      this.notes.push(diagnostic('explore/fails-without-storm', {}, text));
    }
    const worksWithoutFaults = this.failed + this.inconclusive === 0;
    const earlierStorms = await this.judgeRealFailovers();
    if (worksWithoutFaults) {
      if (this.options.hasOpening) this.opening = this.listOpening(calmTrials);
      await this.runStorms(earlierStorms);
    }
    return this.summarize();
  }

  /** Storms are pointless if a scenario fails even without one. Real processes have had their run already. */
  private async runWithoutFaults(path: string): Promise<Trial[]> {
    const { trials } = this;
    const calmTrials: Trial[] = [];
    for (const [index, guide] of this.guides.entries()) {
      const { isReal, firstRuns } = trials.subjects[index]!;
      const { storm, output } = firstRuns[0]!;
      const trial = await (isReal
        ? trials.trialOf(storm, output)
        : trials.run(guide.calm(this.options)));
      await this.judge(CALM_RUN, await this.diagnose(trial));
      // Only the run shows whether there is a call for a fault to hit.
      const { passed, interrupted } = trial.result;
      if (passed && !interrupted && !guide.canInject)
        throw new QuorateError('explore/nothing-to-strike', { path });
      calmTrials.push(trial);
    }

    return calmTrials;
  }

  /**
   * The real run that has measured a failover may have shown a failure that no storm repeats. It then counts as a storm.
   * Returns the number of such runs.
   */
  private async judgeRealFailovers(): Promise<number> {
    const { trials, options } = this;
    const failovers = trials.subjects
      .flatMap(({ isReal, firstRuns }) => (isReal ? firstRuns.slice(1) : []))
      .map(({ storm, output }) => trials.trialOf(storm, output));
    const failed = (await Promise.all(failovers)).filter(
      ({ result, doubt }) => !result.passed || doubt,
    );
    for (const [index, trial] of failed.entries())
      await this.judge(stormNumber(index, options.shard), await this.diagnose(trial));
    return failed.length;
  }

  private summarize(): ExploreResult {
    const { storms, failed, inconclusive } = this;
    const knownCombinations = zeros(this.guides.flatMap(({ chains }) => chains.known));
    const combinations = { ...knownCombinations, ...this.coverage.combinations };
    const opening = {
      ...zeros(openingCases(this.opening)),
      ...this.coverage.opening,
    };
    const coverage = { ...this.coverage, combinations, opening };
    // Without a storm, nothing has had the chance to settle a doubt.
    const doubts = storms > 0 ? this.doubts.all : [];
    const notes = noteFields([
      ...doubts,
      ...this.doubts.waived,
      ...this.notes,
      ...this.misspeltCauses(),
    ]);
    const { shard, hasOpening } = this.options;

    // With more shards than storms, some shards are empty. Do not report those as untested.
    const isShard = shard !== undefined;
    const isEmptyShard = isShard && shard.index > this.plannedStorms;
    const untested = isEmptyShard
      ? undefined
      : (untestedReason(storms, coverage, isShard) ??
        untestedShards(this.trials.subjects) ??
        (doubts[0] && `Every run that passed has the note \`${doubts[0].code}\`.`));
    const share = shareOfOpening(this.opening, shard);
    const unfinishedOpening = findUnfinishedOpening(share, this.ranOpening);

    const findings = this.findings.all;
    const { status, otherHarms } = decideVerdict(this.trials.runner.record, [
      { holds: (untested === undefined && inconclusive === 0) || 'unknown' },
      { holds: !unfinishedOpening || 'unknown' },
      ...this.findings.claims,
    ]);

    // With an open finding, `otherHarms` would depend on which storms were still running, and would add little.
    const listsOtherHarms =
      otherHarms.length > 0 && findings.every(({ accepted }) => accepted !== undefined);
    const totals = { storms, failed, findings, coverage, ...notes, untested, unfinishedOpening };

    return {
      passed: status === 'pass',
      ...totals,
      ...(inconclusive > 0 && { inconclusive }),
      ...(!hasOpening && { skipsOpening: true }),
      longestFaultMs: this.longestFaultMs,
      longestTimeout: longestTimeout(this.trials.subjects.flatMap(configuredTimeouts)),
      ...remarkedReleasesOf(this.trials.subjects),
      ...(listsOtherHarms && { otherHarms }),
    };
  }

  /** The scenarios of a matrix take turns, so that a short search reaches them all. */
  private listOpening(calmTrials: readonly Trial[]): OpeningStorm[] {
    const random = new RandomStream(this.options.seed, 'opening');
    const openingStorms = calmTrials.flatMap(({ storm, coverage }, index) =>
      this.guides[index]!.opening({ storm, points: coverage?.points ?? [] }, random).map(
        (openingStorm, turn) => {
          const isMatrix = calmTrials.length > 1;
          return { turn, storm: isMatrix ? namedInMatrix(openingStorm, index) : openingStorm };
        },
      ),
    );
    return openingStorms.sort((a, b) => a.turn - b.turn).map(({ storm }) => storm);
  }

  private get storms(): number {
    return this.judgedStorms.size;
  }

  /** Across all shards. */
  private get plannedStorms(): number {
    return this.opening.length + this.options.runs;
  }

  private get hasBailed(): boolean {
    return this.inconclusive >= MAX_INCONCLUSIVE || this.findings.all.some(this.options.isEnough);
  }

  private async runStorms(earlierStorms: number): Promise<void> {
    const hasOwnService = this.trials.subjects.some(({ own }) => own);
    const { guides, opening } = this;
    const { hasTimeLimit = false } = this.options;
    const queue = new StormQueue(guides, {
      ...this.options,
      runs: this.plannedStorms,
      hasOwnService,
      isReal: this.trials.subjects.some(({ isReal }) => isReal),
      opening,
      isOpeningUrgent: hasTimeLimit,
      earlier: earlierStorms,
    });

    const { runner, subjects } = this.trials;
    if (!(runner instanceof RealTrialRunner)) return this.runSimulatedStorms(queue);

    // The simulated scenarios of a matrix must be judged in order.
    const jobs = subjects.every(({ isReal }) => isReal) ? this.options.jobs : 1;
    return this.runRealStorms(queue, runner, jobs);
  }

  private runRealStorms(queue: StormQueue, runner: RealTrialRunner, jobs: number): Promise<void> {
    const { isOver } = this.options;
    const numberOf = (index: number) => queue.at(index)!.number;
    const keep = (index: number, trial: Trial) => {
      const number = numberOf(index);
      const { logs } = saveLogs(trial, runner.directory, `storm-${number}`);
      return { number, result: trial.result, logs };
    };
    const hasOpenFinding = () => this.findings.all.some(({ accepted }) => accepted === undefined);

    return new SideBySide(runner, {
      jobs,
      mayStart: (index) => queue.at(index) !== undefined && !isOver() && !this.hasBailed,
      isDecided: () => this.hasBailed || (isOver() && hasOpenFinding()),
      isAccepted: (trial) => this.findings.isAccepted({ trial, cause: undefined }),
      run: (index) => this.trials.run(queue.at(index)!.storm),
      judge: async (index, trial) => {
        await this.judge(numberOf(index), await this.diagnose(trial));
        queue.markJudged(index);
      },
      saveDraft: (index, trial) => this.findings.saveDraft(trial, numberOf(index)),
      onPassedAlone: (index, first) => this.notes.push(noteOnPassAlone(keep(index, first))),
      onUnconfirmed: (index, first) =>
        this.notes.push(noteOnUnconfirmed(describeFailure(first), keep(index, first))),
    }).run();
  }

  /**
   * Runs storms in parallel and judges them in order. While a storm is being shrunk, one thread is left free for that.
   */
  private async runSimulatedStorms(queue: StormQueue): Promise<void> {
    const { jobs, isOver, verifiesDeterminism } = this.options;

    let running = 0;
    let unjudgedFailures = 0;
    const hasThread = () => unjudgedFailures === 0 || running < jobs - 1;
    const scheduler = new OrderedScheduler({
      count: Infinity,
      jobs,
      isReady: (index) =>
        queue.at(index) !== undefined && hasThread() && !isOver() && !this.hasBailed,
      begin: async (index) => {
        const { storm, number } = queue.at(index)!;
        const verifies = verifiesDeterminism && number % VERIFIED_EVERY === 1;
        running++;
        const outcome = await this.diagnose(await this.runWithSlowClients(storm, verifies));
        running--;
        if (outcome.trial.symptom) unjudgedFailures++;
        return outcome;
      },
    });

    for (let index = 0; !this.hasBailed; index++) {
      const outcome = await scheduler.take(index)?.report;
      if (!outcome) break;
      await this.judge(queue.at(index)!.number, await this.atFullLoad(outcome));
      if (outcome.trial.symptom) unjudgedFailures--;
      queue.markJudged(index);
      scheduler.fill();
    }
  }

  /** A service that has recovered once its clients slowed down might not have done so otherwise, and so runs again. */
  private async runWithSlowClients(storm: Storm, verifies: boolean): Promise<Trial> {
    const slowed = withSlowClients(storm, this.trials.subjects[storm.subject]!);
    const trial = await this.trials.run(slowed, verifies);
    const isDoubtful =
      trial.result.passed && storm.kind !== 'outage' && mayHaveSlowedClients(trial);
    return isDoubtful ? this.trials.run({ ...storm, quietMs: undefined }) : trial;
  }

  /** A failure with slow clients counts only if it is known, or shows at the full load too. */
  private async atFullLoad(outcome: Outcome): Promise<Outcome> {
    const { trial, diagnoses } = outcome;
    if (trial.result.passed || trial.storm.quietMs === undefined) return outcome;
    if (diagnoses.length > 0 && diagnoses.every((one) => this.findings.isKnown(one)))
      return { trial, diagnoses: diagnoses.map(withFullLoad) };

    const rerun = await this.trials.run({ ...trial.storm, quietMs: undefined });
    this.notes.push(...notesOnSlowClients(trial, rerun));
    return this.diagnose(rerun);
  }

  private async diagnose(trial: Trial): Promise<Outcome> {
    return { trial, diagnoses: await diagnose(trial, this.trials) };
  }

  /**
   * Adds a finished run to the results, which includes shrinking a new failure. A run that proved nothing (`doubt`)
   * counts only as inconclusive. Judge simulated storms in order: the guides learn from them, and the result must not
   * depend on the number of jobs.
   */
  private async judge(number: number, outcome: Outcome): Promise<void> {
    const { trial } = outcome;
    const { result, doubt } = trial;
    if (result.interrupted) return;
    for (const name of begunOpenings(trial)) this.ranOpening.add(name);

    if (doubt) {
      this.inconclusive++;
      const { logs } = saveLogs(trial, this.trials.runner.directory, `storm-${number}`);
      this.notes.push(noteOnDoubt(doubt, { number, result, logs }));
    } else await this.record(number, outcome);

    removeLogs(trial.logs);
    const { storms, failed, coverage, plannedStorms: planned } = this;
    const isPlanKnown = number > CALM_RUN && !this.options.shard && planned < Infinity;
    const totals = { storms, failed, coverage, ...(isPlanKnown && { planned }) };
    this.listener.onStorm(totals, number, trial);

    const remainingStorm = this.withoutAcceptedCheck(outcome) ?? this.untriedItems(trial);
    if (remainingStorm)
      await this.judge(number, await this.diagnose(await this.trials.run(remainingStorm)));
  }

  private untriedItems(trial: Trial): Storm | undefined {
    if (this.hasBailed || this.options.isOver()) return undefined;
    return restOfSeries(trial, this.trials.subjects[trial.storm.subject]!);
  }

  /**
   * If an accepted outage ended a real storm early, returns the storm without the failed check. Real storms are too few
   * to skip their healing phase and history check.
   */
  private withoutAcceptedCheck({ trial, diagnoses: [diagnosis] }: Outcome): Storm | undefined {
    const { storm, phase } = trial;
    const isCutShort = this.trials.subjects[storm.subject]!.isReal && phase === 'during-fault';
    if (!isCutShort || !checkedLoss(storm) || !diagnosis || !this.findings.isAccepted(diagnosis))
      return undefined;
    return withoutActions(storm, (action) => action.loss !== undefined || action === storm.lasting);
  }

  private async record(number: number, { trial, diagnoses }: Outcome): Promise<void> {
    const { storm, result, coverage } = trial;
    const guide = this.guides[storm.subject]!;
    const subject = this.trials.subjects[storm.subject]!;
    const isStorm = number > CALM_RUN;
    if (isStorm) this.judgedStorms.add(number);
    if (isStorm && this.coverage.scenarios)
      this.coverage = withStormIn(storm.subject, this.coverage);
    if (!result.passed) this.failed++;
    if (coverage)
      this.coverage = addCoverage(this.coverage, stormCoverage(storm, subject, result, coverage));
    this.longestFaultMs = Math.max(this.longestFaultMs, coverage?.longestFaultMs ?? 0);

    const learnsPoints = number === CALM_RUN || this.options.isGuided;
    if (coverage && result.passed)
      guide.learn(storm, learnsPoints ? coverage : { ...coverage, points: [] });

    this.doubts.add(trial);
    this.addNotes(number, { trial, diagnoses });

    for (const diagnosis of diagnoses) {
      const group = await this.findings.add(diagnosis, number);
      // Apply a fix that worked to later storms. An accepted cause gets none, since the user runs the cluster unfixed.
      if (group?.cause?.set && group.finding.isCured) guide.addFix(fixAsConfLayer(group.cause));
      if (diagnosis.trial.symptom!.detail === 'during-fault') guide.avoidLossOf(storm);
    }
  }

  private addNotes(number: number, { trial, diagnoses }: Outcome): void {
    const { result } = trial;
    for (const caveat of result.caveats ?? []) {
      if (this.notedCaveats.has(caveat.name)) continue;
      this.notedCaveats.add(caveat.name);
      this.notes.push(diagnosticOfCaveat(caveat, `${caveat.text} (first in storm ${number}).`));
    }
    if (result.passed) this.notes.push(...notesOnExits(result));
    this.notes.push(...notesOnAudit(result, this.trials.subjects[trial.storm.subject]!.isReal));

    if (trial.symptom && diagnoses.length === 0)
      this.notes.push(
        diagnostic(
          'explore/not-analysed',
          { storm: number, symptom: trial.symptom.name },
          `Storm ${number} failed, but its cause has not been analysed yet: ${trial.symptom.title}.`,
        ),
      );
  }

  /** Returns a note for each entry of `accept` that looks like a misspelt cause. */
  private misspeltCauses(): Diagnostic[] {
    const names = this.findings.all.flatMap(({ cause, accepted }) => (accepted ? [] : cause));
    const acceptEntries = new Set(this.trials.subjects.flatMap(({ nemesis }) => nemesis.accept));
    return [...acceptEntries].flatMap(({ cause }) => {
      const hint = didYouMean(cause, names);
      return hint
        ? diagnostic('explore/misspelt-cause', { cause }, `\`accept\` lists \`${cause}\`: ${hint}`)
        : [];
    });
  }
}

/** A finding reruns its storms to tell failures apart, and must not do that with slow clients. */
function withFullLoad(diagnosis: StormDiagnosis): StormDiagnosis {
  const { trial } = diagnosis;
  return { ...diagnosis, trial: { ...trial, storm: { ...trial.storm, quietMs: undefined } } };
}

function namedInMatrix(storm: OpeningStorm, index: number): OpeningStorm {
  const opening = OPENING_NAMES.inMatrix(storm.opening, index);
  const items = storm.items?.map((item) => namedInMatrix(item, index));
  return { ...storm, opening, ...(items && { items }) };
}
