/**
 * The recording of a served run: the complete scenario and all inputs with their times, for a
 * replay in virtual time on any machine, without the original files except plugins.
 * Each line is a JSON object:
 *   header   version, seed and scenario
 *   inputs   `time` in microseconds, `lane` (0 is the timeline), and the input
 *   end      the end time, and the hash of the trace, which a replay must reproduce
 */

import { appendFileSync, closeSync, openSync } from 'node:fs';
import { fileReason } from '../errors/file-reason.ts';
import { QuorateError } from '../errors/quorate-error.ts';
import type { PlainValue } from '../kernel/codec.ts';
import { untilLost } from '../report/lost-output.ts';
import type { ScenarioModel } from '../scenario/model.ts';
import type { NeighbourPlan } from '../scenario/run/specification.ts';
import { writeJson } from './plain-json.ts';
import { withPluginsFrom } from './recorded-plugins.ts';

export interface Arrival {
  readonly to: number;
  readonly body: PlainValue;
}

export interface RecordingHeader {
  readonly recording: typeof RECORDING;
  /** The version of Quorate that made it. */
  readonly version: string;
  /** Its build, which replays it to the same trace; another one may behave differently. */
  readonly build?: string;
  readonly seed: number;
  readonly neighbours: readonly NeighbourPlan[];
  readonly scenario: ScenarioModel;
}

export interface RecordedInput {
  readonly time: number;
  readonly lane: number;
  readonly input: PlainValue;
}

export interface RecordingEnd {
  /** End of the run, microseconds. Later events do not count. */
  readonly ended: number;
  readonly traceHash: string;
}

export const RECORDING = 'quorate/1';

/** Writes a recording. If the disk is full, the recording stops and the run continues. */
export class Recorder {
  private readonly descriptor: number;
  private readonly append: (text: string) => void;

  /** Replaces an existing file. @throws QuorateError command-line/unwritable */
  constructor(file: string, header: RecordingHeader) {
    try {
      this.descriptor = openSync(file, 'w');
    } catch (error) {
      throw new QuorateError('command-line/unwritable', { path: file, why: fileReason(error) });
    }
    this.append = untilLost(file, (text) => appendFileSync(this.descriptor, text));
    this.write([{ ...header, scenario: withPluginsFrom(file, header.scenario) }]);
  }

  /** Writes synchronously: the recording must contain the input even if a program then hangs. */
  came(arrivals: readonly Arrival[], time: number): void {
    this.write(arrivals.map(({ to, body }) => ({ time, lane: to, input: body })));
  }

  /** @param end undefined if the thread of the run failed */
  close(end: RecordingEnd | undefined): void {
    if (end) this.write([end]);
    closeSync(this.descriptor);
  }

  private write(lines: readonly (RecordingHeader | RecordedInput | RecordingEnd)[]): void {
    this.append(lines.map((line) => `${writeJson(line)}\n`).join(''));
  }
}
