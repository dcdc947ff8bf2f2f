/**
 * Reads a recording for a replay.
 *
 * A recording has one JSON value per line: a header, the inputs, and an end line unless it was cut short. Each input
 * names its lane. With n hosts, lane 0 is the timeline, 1 to n are the hosts, n + 1 holds the external clients, and the
 * neighbours (real programs to which simulated hosts connect) follow.
 */

import { describeFileError } from '../../../core/base/errors/file-reason.ts';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { readText } from '../../../core/base/input/text.ts';
import { registerInputFile } from '../../../core/base/output/inputs.ts';
import type { ExternalPeers } from '../../../core/runner/modes/served-controller.ts';
import type { NeighbourPlan } from '../../../core/runner/specification.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { buildFingerprint } from '../../../core/scenario/version.ts';
import { inputToMessage } from '../real-time-clock.ts';
import { withResolvedPlugins } from './recorded-plugins.ts';
import {
  RECORDING_FORMAT,
  type RecordedInput,
  type RecordingEnd,
  type RecordingHeader,
} from './recording.ts';
import { parseTagged } from './tagged-json.ts';
import { type UpgradedHeader, upgradeHeader, upgradeValue } from './upgrade-recording.ts';

/** A recording that is ready to replay. Its last input is always a `stop`, which ends the run. */
export interface ServedRecording
  extends Pick<RecordingHeader, 'scenario' | 'seed' | 'isStrict'>,
    ExternalPeers {
  /** How many of the inputs are steps. */
  readonly stepCount: number;
  /** Whether this build made the recording. If not, the replayed trace may differ. */
  readonly isOwnBuild: boolean;
  /** Undefined if the recording is incomplete, e.g. because its process was killed. */
  readonly traceHash: string | undefined;
}

/** How long to keep replaying a truncated recording after its last input, so that the input takes effect. */
const EXTRA_TIME_MICROS = 10_000_000;
/**
 * How long a replay by a different build waits for unfinished steps. It is bounded, since a step may never have ended.
 */
const STEP_GRACE_MICROS = 120_000_000;

/** @throws QuorateError serve/no-recording, serve/plugin-moved */
export function readRecording(path: string): ServedRecording {
  const [header, ...lines] = readLines(path);
  const { build, scenario, seed, isStrict, neighbours, clientHosts, skipsInvariants } = parseHeader(
    header,
    path,
  );
  const isInput = inputValidator(scenario.cluster.hosts.length, neighbours.length);

  const recorded: RecordedInput[] = [];
  let end: RecordingEnd | undefined;
  for (const [at, line] of lines.entries()) {
    if (isEnd(line) && at === lines.length - 1) end = line;
    else if (isInput(line)) recorded.push(line);
    else throw noRecording(path, `line ${at + 2} is damaged`);
  }

  const isOwnBuild = build === buildFingerprint();
  const source = inputSourceId(scenario, neighbours);
  const inputs = inputsForReplay(recorded, source, end?.ended, isOwnBuild);
  const stepCount = recorded.filter(
    ({ input }) => Array.isArray(input) && input[0] === 'step',
  ).length;
  const peers = { inputs, neighbours, clientHosts, skipsInvariants };
  return { scenario, seed, isStrict, ...peers, stepCount, isOwnBuild, traceHash: end?.traceHash };
}

/** The messages that repeat a run, and stop it after `endedUs`. */
export function inputsForReplay(
  recorded: readonly RecordedInput[],
  source: number,
  endedUs: number | undefined,
  isOwnBuild = true,
): ExternalPeers['inputs'] {
  return withStop(recorded, endedUs, isOwnBuild).map(({ time, lane, input }, sequence) =>
    inputToMessage({ to: lane, body: input }, time, source, sequence),
  );
}

/** Returns the source id for input messages: one above the highest lane, counting the lanes of external programs. */
export function inputSourceId(
  { cluster }: ScenarioModel,
  neighbours: readonly NeighbourPlan[],
): number {
  return cluster.hosts.length + neighbours.length + 2;
}

type Line = Readonly<Record<string, unknown>>;

function readLines(path: string): Line[] {
  registerInputFile(path);
  let text: string;
  try {
    text = readText(path);
  } catch (error) {
    throw noRecording(path, describeFileError(error));
  }

  // Drop the text after the last line end: it is an incomplete line if the process was killed.
  const lines = text.split('\n').slice(0, -1);
  return lines.map((line, at) => {
    try {
      const value = parseTagged(line, upgradeValue);
      if (typeof value === 'object' && value !== null) return value as Line;
    } catch {}
    throw noRecording(path, `line ${at + 1} is damaged`);
  });
}

function parseHeader(line: Line | undefined, path: string): UpgradedHeader {
  const header = (line ?? {}) as Partial<RecordingHeader>;
  const notAHeader = () => noRecording(path, 'its first line is not a header');
  if (header.recording !== RECORDING_FORMAT) throw notAHeader();
  const { seed, neighbours, clientHosts = [], scenario } = header;
  const lists = [neighbours, clientHosts, scenario?.cluster?.hosts, scenario?.cluster?.plugins];
  if (!Number.isSafeInteger(seed) || !lists.every(Array.isArray)) throw notAHeader();
  return upgradeHeader({
    ...(header as RecordingHeader),
    scenario: withResolvedPlugins(path, scenario!),
  });
}

/** Returns a check that inputs are in time order and target the timeline, an external program or a stand-in. */
function inputValidator(
  hostCount: number,
  neighbourCount: number,
): (line: object) => line is RecordedInput {
  let latestTime = 0;
  return (line): line is RecordedInput => {
    const { time, lane, input } = line as RecordedInput;
    const [kind, body] = Array.isArray(input) ? input : [];
    const isOutside = lane > hostCount && lane <= hostCount + 1 + neighbourCount;
    const isOfStandIn = lane > 0 && lane <= hostCount && Array.isArray(body);
    const isExternal = (isOutside || isOfStandIn) && kind === 'input';
    const suitsLane = lane === 0 ? kind === 'step' || kind === 'stop' : isExternal;
    if (!suitsLane || !Number.isSafeInteger(time) || time < latestTime) return false;

    latestTime = time;
    return true;
  };
}

function isEnd(line: object): line is RecordingEnd {
  const { ended, traceHash } = line as RecordingEnd;
  return Number.isSafeInteger(ended) && typeof traceHash === 'string';
}

function noRecording(path: string, why: string): QuorateError {
  return new QuorateError('serve/no-recording', { path, why });
}

/**
 * Appends a `stop` input, which is missing if the run ended by itself or was killed. Steps can take longer than in
 * the build that made the recording, so the stop of another build waits for them.
 */
function withStop(
  inputs: readonly RecordedInput[],
  ended: number | undefined,
  isOwnBuild: boolean,
): RecordedInput[] {
  const last = inputs.at(-1);
  const isStop = Array.isArray(last?.input) && last.input[0] === 'stop';
  const time = ended === undefined ? (last?.time ?? 0) + EXTRA_TIME_MICROS : ended + 1;
  const input = isOwnBuild ? (['stop'] as const) : (['stop', STEP_GRACE_MICROS] as const);
  return isStop ? inputs.with(-1, { ...last!, input }) : [...inputs, { time, lane: 0, input }];
}
