/** Runs one storm, and classifies its failure. */

import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import type { ScenarioResult } from '../../core/result/result.ts';
import { withCaveatsNoted } from '../../core/runner/verdict/caveat-notes.ts';
import { applyNotes } from '../../core/runner/verdict/verdict.ts';
import { blankFailure } from '../../core/scenario/blank.ts';
import { formatDefaultRestartTimes } from '../../core/scenario/default-timing.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import type { RunCoverage } from '../../core/trace/coverage.ts';
import { stepsBeforeEarlyEnd } from '../services/faults/early-end.ts';
import type { Phase } from '../trials/facts.ts';
import type { Harm } from '../trials/harm.ts';
import {
  applyClusterLayers,
  requireFirstScenario,
  type TrialOutput,
  type TrialRunner,
} from '../trials/runner.ts';
import { classifyFailure, type FailureSignature } from '../trials/symptom.ts';
import { pointsRequestOf } from './chain/windows.ts';
import { symptomOfAudit, withAudit, withTimeToRecover } from './history-audit.ts';
import { doubtIfUnknown } from './real/doubt.ts';
import { optionalSteps } from './real/optional-steps.ts';
import type { RealEvidence, StormOutput, StormRunOptions } from './real/runner.ts';
import { phaseOfStep, stormToScenario } from './storm/scenario.ts';
import { type Storm, totalWaitUs } from './storm/storm.ts';
import type { ScenarioUnderTest } from './subject.ts';

export interface Trial extends RealEvidence {
  readonly storm: Storm;
  readonly result: ScenarioResult;
  /** The coverage of the run. Undefined if its thread had to be terminated. */
  readonly coverage: RunCoverage | undefined;
  /** How the storm failed. Undefined if it passed, was interrupted or is in doubt. */
  readonly symptom: FailureSignature | undefined;
  /** Set if a step failed that checks the service. */
  readonly phase: Phase | undefined;
  readonly harms: readonly Harm[];
  /** True if the run has noted the lines of users' code, as `quorate run` does. A search leaves that out. */
  readonly isDetailed?: boolean;
}

/** The event limit suits a storm of this length, and grows with a longer one. */
const USUAL_STORM_MS = 180_000;

/** Builds a storm's `cluster:` section. If `isLimited`, adds the event limit that stops a livelock. */
export function buildStormCluster(
  { kind, keys, actions, outageMs = 0 }: Storm,
  subject: ScenarioUnderTest,
  isLimited: boolean,
): unknown {
  const distinctConfTexts = new Set(
    actions.flatMap(({ conf }) => (conf ? JSON.stringify(conf) : [])),
  );
  const layers = [...[...distinctConfTexts].map((text) => JSON.parse(text)), ...keys];

  const waitMs = totalWaitUs(actions) / 1_000;
  const lengthMs = kind === 'swarm' ? USUAL_STORM_MS + waitMs : Math.max(outageMs, waitMs);
  const events = Math.ceil(subject.maxEvents * Math.max(1, lengthMs / USUAL_STORM_MS));
  const limits = isLimited ? [{ limits: { events } }] : [];

  // A finding takes no defaults, so it must state these.
  const restartTimes = formatDefaultRestartTimes(subject.cluster);
  const timing = restartTimes ? [{ 'restart-times': restartTimes }] : [];

  const confLayers = layers.map((conf) => ({ conf }));
  return applyClusterLayers(subject.written, [...confLayers, ...limits, ...timing]);
}

/** Bounds the memory of an exploration that runs for hours. Scenarios repeat within the shrinking of one storm. */
const MAX_REMEMBERED_RUNS = 200;

/** The wait after healing when a short storm is rerun because its clients had no time to write and read. */
const LONG_TAIL = '1m';

function hasEmptyHistory({ failure }: ScenarioResult): boolean {
  return failure?.exit === 1 && failure.kind.startsWith('history/');
}

export class StormRunner {
  /** By cluster and scenario, oldest first. Storms that differ as data can be the same scenario. */
  private readonly outputs = new Map<string, Promise<TrialOutput>>();
  /** The real subjects of which a history has looked wrong, and then passed. Their storms no longer end early. */
  private readonly falselySuspected = new Set<ScenarioUnderTest>();

  constructor(
    readonly runner: TrialRunner,
    readonly subjects: readonly ScenarioUnderTest[],
  ) {}

  /** With `verifies`, reruns the storm in threads and compares traces. @throws QuorateError explore/invalid-storm */
  async run(storm: Storm, verifies = false): Promise<Trial> {
    const scenario = requireFirstScenario(await this.load(storm));
    const trial = await this.runScenario(storm, scenario);
    const { result } = trial;

    const longerStorm = trial.doubt ? undefined : withTimeToRecover(storm, result);
    const longerTrial = longerStorm && (await this.attempt(longerStorm));
    if (longerTrial && (!longerTrial.result.passed || longerTrial.doubt)) return longerTrial;

    // A real storm has seen a write and a read before its first fault, and a second run could pass by chance.
    if (this.subjects[storm.subject]!.isReal) return trial;
    // A short storm can end before slow clients have written and read. That is no failure of the service.
    if (
      'paced' in storm &&
      storm.paced &&
      storm.paced.repair !== LONG_TAIL &&
      hasEmptyHistory(result)
    )
      return this.run({ ...storm, paced: { ...storm.paced, repair: LONG_TAIL } }, verifies);
    if (!verifies || !result.passed) return trial;

    const { result: threadsResult } = await this.runner.run(scenario, {
      executor: 'threads',
      collect: this.collectionFor(storm),
    });
    if (threadsResult.interrupted || threadsResult.traceHash === result.traceHash) return trial;
    // A terminated thread leaves a shorter trace, so report its failure instead of comparing the traces.
    if (threadsResult.failure?.exit === 3)
      return { ...trial, result: threadsResult, symptom: classifyFailure(threadsResult) };

    const parameters = { seed: storm.seed, first: '`inline`', second: '`threads`' };
    const { code, message, hint } = new QuorateError('executor/not-deterministic', parameters);
    const failure = blankFailure({ kind: code, by: code, message, at: scenario.at });
    const failed = {
      ...result,
      passed: false,
      failure: { ...failure, hint, exit: 3 as const },
    };
    return { ...trial, result: failed, symptom: classifyFailure(failed) };
  }

  /** Runs the storm. Returns undefined if it is invalid, as when a step refers to a step that was shrunk away. */
  async attempt(storm: Storm): Promise<Trial | undefined> {
    const { scenarios, problems } = await this.load(storm);
    return problems.length === 0 ? this.runScenario(storm, scenarios[0]!) : undefined;
  }

  /** Runs a storm that is known to be valid, with all that a failure report needs. */
  async runInDetail(storm: Storm): Promise<Trial> {
    const output = await this.runner.run(requireFirstScenario(await this.load(storm)));
    return { ...(await this.trialOf(storm, output)), isDetailed: true };
  }

  load(storm: Storm): ReturnType<TrialRunner['load']> {
    return this.runner.load(...this.sourceOf(storm));
  }

  private sourceOf(storm: Storm): Parameters<TrialRunner['load']> {
    const subject = this.subjects[storm.subject]!;
    return [buildStormCluster(storm, subject, true), stormToScenario(storm, subject)];
  }

  private runOnce(storm: Storm, scenario: ScenarioModel): Promise<TrialOutput> {
    const { outputs } = this;
    const key = JSON.stringify(this.sourceOf(storm));
    const isPreview = storm.quietMs !== undefined;
    const output =
      outputs.get(key) ??
      this.runner.run(scenario, { collect: this.collectionFor(storm) }, { isPreview });
    outputs.set(key, output);
    if (outputs.size > MAX_REMEMBERED_RUNS) outputs.delete(outputs.keys().next().value!);
    return output;
  }

  private collectionFor(storm: Storm) {
    return { coverage: { points: pointsRequestOf(storm, this.subjects[storm.subject]!) } };
  }

  private async runScenario(storm: Storm, scenario: ScenarioModel): Promise<Trial> {
    if (this.subjects[storm.subject]!.isReal) return this.runReal(storm, scenario);

    const output = await this.runOnce(storm, scenario);
    if (output.result.passed) return this.trialOf(storm, output);
    // As in `run`, a failure that an ignored property may explain proves nothing.
    const { failure } = applyNotes(withCaveatsNoted(output.result, scenario));
    return this.trialOf(storm, { ...output, result: { ...output.result, failure } });
  }

  /** A storm that has ended early never counts as passed, since it has not tried all its faults. */
  private async runReal(storm: Storm, scenario: ScenarioModel): Promise<Trial> {
    const subject = this.subjects[storm.subject]!;
    const options: StormRunOptions = {
      optionalSteps: this.falselySuspected.has(subject) ? [] : optionalSteps(storm, subject),
    };
    const trial = await this.trialOf(storm, await this.runner.run(scenario, options));
    if (!trial.result.passed || stepsBeforeEarlyEnd(trial.result) === undefined) return trial;

    this.falselySuspected.add(subject);
    return this.runReal(storm, scenario);
  }

  async trialOf(storm: Storm, output: StormOutput): Promise<Trial> {
    const { coverage, harms, logs } = output;
    const result = output.doubt ? output.result : withAudit(storm, output.result);
    const doubt = output.doubt ?? doubtIfUnknown(result);
    const phase = phaseOfStep(storm, this.subjects[storm.subject]!, result.failure?.step);
    const symptom = doubt ? undefined : (symptomOfAudit(result) ?? classifyFailure(result, phase));

    await output.completeLogs?.(result);
    return { storm, result, coverage, harms, phase, symptom, doubt, logs };
  }
}
