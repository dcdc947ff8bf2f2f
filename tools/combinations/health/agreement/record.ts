/** Plays a case, and records the value of each check while the commands of its round run. */

import {
  CONCAT,
  type Fact,
  isMessage,
  type Message,
} from '../../../../core/base/errors/message.ts';
import type { Truth } from '../../../../core/base/util/truth.ts';
import { IMPORT_SOURCE } from '../../../../core/plugin/loading/loader.ts';
import type { Verdict, Violation } from '../../../../core/plugin/matchers/world.ts';
import type { CommandResult, StepResult } from '../../../../core/result/step.ts';
import { createInlineExecutor } from '../../../../core/runner/machines.ts';
import { simulate } from '../../../../core/runner/simulate.ts';
import type { RunSpecification } from '../../../../core/runner/specification.ts';
import type { ScenarioModel } from '../../../../core/scenario/model.ts';
import type { Check } from '../../../../core/scenario/step-parts.ts';
import { CheckRun } from '../../../../core/timeline/assertions/check-run.ts';
import { SignalRecording } from '../../../../core/timeline/assertions/signal-recording.ts';
import type { TimelineRun } from '../../../../core/timeline/timeline-run.ts';
import { interceptRejections } from '../../../../core/workers/fence.ts';
import { setHostsOfThread } from '../../../../core/workers/process-globals.ts';
import { loadProject } from '../../../../features/project/load-project.ts';
import { RUN_EXPLAINER } from '../../../../report/run-explainer.ts';
import type { YamlMap } from '../../draw/model.ts';
import { CHECKS, COMMANDS } from './draw.ts';
import type { Output } from './readings.ts';

/** A verdict, from this time until the next. */
export interface Sample {
  readonly timeMs: number;
  readonly truth: Truth;
  readonly saw: string;
  /** The messages of which `saw` consists. */
  readonly messages: readonly Message[];
  readonly violations: readonly Violation[];
}

export interface RecordedRound {
  /** For each question. */
  readonly samples: readonly (readonly Sample[])[];
  /** By command line. */
  readonly outputs: Map<string, Output & { readonly endMs: number }>;
  /** Whether a partition was in force when the round began. */
  readonly isPartitioned: boolean;
}

export interface Recorded {
  /** The rounds that have ended. */
  readonly rounds: readonly RecordedRound[];
  /** Why the run ended early. */
  readonly failure: string | undefined;
}

/** Lets a test plant a defect. */
export type Tamper = (timelineRun: TimelineRun) => void;

export async function record(content: YamlMap, tamper?: Tamper): Promise<Recorded> {
  const scenario = await load(content);
  let recorder!: Recorder;

  const { result } = await simulate(scenario, {
    seed: Number(content.seed),
    executor: 'inline',
    plugins: IMPORT_SOURCE,
    explainer: RUN_EXPLAINER,
    makeHosts,
    interrupted: () => false,
    onProgress: () => {},
    onStep: (step) => recorder.stepEnded(step),
    onTimelineCreated(timelineRun) {
      tamper?.(timelineRun);
      recorder = new Recorder(timelineRun);
    },
  }).finally(() => setHostsOfThread(undefined));

  const { failure } = result;
  return { rounds: recorder.rounds, failure: failure && `${failure.by}: ${failure.message}` };
}

async function makeHosts(spec: RunSpecification) {
  const hosts = await createInlineExecutor(spec, IMPORT_SOURCE, undefined);

  // An unhandled rejection belongs to a simulated process, and must not end the tool.
  setHostsOfThread(hosts);
  interceptRejections();
  return hosts;
}

async function load(content: YamlMap): Promise<ScenarioModel> {
  const name = 'agreement.yaml';
  const texts = new Map([[name, JSON.stringify(content)]]);
  const { scenarios, problems } = await loadProject([name], { cwd: process.cwd(), texts });
  if (problems.length > 0) throw new Error(problems.map(({ message }) => message).join('\n'));
  return scenarios[0]!;
}

class Recorder {
  readonly rounds: RecordedRound[] = [];
  private open: { round: RecordedRound; recordings: SignalRecording[] } | undefined;

  constructor(private readonly timelineRun: TimelineRun) {}

  stepEnded({ name, commands, passed }: StepResult): void {
    if (name === CHECKS) this.beginRound();
    if (!this.open) return;

    const { round, recordings } = this.open;
    for (const command of commands) round.outputs.set(command.text, outputOf(command));
    if (name !== COMMANDS) return;

    for (const recording of recordings) recording.close();
    if (passed) this.rounds.push(round);
    this.open = undefined;
  }

  private beginRound(): void {
    const { scenario } = this.timelineRun;
    const step = scenario.timeline.filter(({ name }) => name === CHECKS)[this.rounds.length]!;
    const checks = step.verb === 'expect' ? step.checks : [];

    const samples = checks.map((): Sample[] => []);
    const recordings = checks.map((check, at) => this.startRecording(check, samples[at]!));
    const isPartitioned = this.viewNow().linkRules().length > 0;
    this.open = { round: { samples, outputs: new Map(), isPartitioned }, recordings };
  }

  /** A quiet view and quiet queries leave the run as it would be without the check. */
  private viewNow() {
    const { timelineRun } = this;
    const world = timelineRun.stepView(
      { names: timelineRun.names.branch() },
      'agreement',
      timelineRun.startedAt,
    );
    world.isQuiet = true;
    return world;
  }

  private startRecording(check: Check, samples: Sample[]): SignalRecording {
    const { timelineRun } = this;
    const onQuietAnswer = () => recording.sample();
    const run = new CheckRun(timelineRun, [check], this.viewNow(), { onQuietAnswer });

    let last: Verdict<Truth> | undefined;
    const recording: SignalRecording = new SignalRecording(timelineRun.timeline, run, {
      onSample() {
        const verdict = run.verdictOf(check);
        if (verdict !== last) samples.push(sampleOf(verdict, timelineRun.timeline.now));
        last = verdict;
      },
      onError: (error) => timelineRun.failed(error, check.at, undefined),
    });
    recording.sample();
    return recording;
  }
}

function sampleOf(
  { holds, saw, messages, violations = [] }: Verdict<Truth>,
  nowUs: number,
): Sample {
  return { timeMs: nowUs / 1_000, truth: holds, saw, messages: partsOf(messages?.saw), violations };
}

function partsOf(fact: Fact | undefined): Message[] {
  if (!isMessage(fact)) return [];
  const inner = Object.values(fact.facts).flatMap(partsOf);
  return fact.code === CONCAT ? inner : [fact, ...inner];
}

function outputOf({ exit, output, endMs }: CommandResult) {
  const textOf = (wanted: string) =>
    output.map(({ stream, text }) => (stream === wanted ? text : '')).join('');
  return { exit, endMs, stdout: textOf('stdout'), stderr: textOf('stderr') };
}
