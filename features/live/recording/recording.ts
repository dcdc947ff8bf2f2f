/**
 * The recording of a `quorate serve` run: the complete scenario and all timestamped inputs. It can be replayed
 * in virtual time on any machine, and needs none of the original files except plugins.
 * Each line is a JSON object:
 *   header   version, seed and scenario
 *   inputs   `time` in microseconds, `lane` (0 is the timeline), and the input
 *   end      the end time, and the hash of the trace, which a replay must reproduce
 */

import { appendFileSync, closeSync, openSync } from 'node:fs';
import type { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { forgetChecksum, recordChecksum } from '../../../core/base/output/checksums.ts';
import { writeOutput } from '../../../core/base/output/outputs.ts';
import {
  isStream,
  unwritableError,
  withWriteErrors,
} from '../../../core/base/output/write-file.ts';
import type { NeighbourPlan } from '../../../core/runner/specification.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import type { OutsideInput } from '../../../core/simulator/host/outside/outside.ts';
import type { StandInInput } from '../../../core/simulator/host/outside/stand-ins.ts';
import type { PlainValue } from '../../../core/simulator/kernel/codec.ts';
import { withRelativePlugins } from './recorded-plugins.ts';
import { stringifyTagged } from './tagged-json.ts';

export interface ExternalInput {
  readonly to: number;
  readonly body: PlainValue;
}

export function outsideInput(lane: number, input: OutsideInput): ExternalInput {
  return { to: lane, body: ['input', input as unknown as PlainValue] };
}

export function standInInput(hostLane: number, name: string, input: StandInInput): ExternalInput {
  return { to: hostLane, body: ['input', [name, input as unknown as PlainValue]] };
}

export interface RecordingHeader {
  readonly recording: typeof RECORDING_FORMAT;
  /** The version of Quorate that made the recording. */
  readonly version: string;
  /** The build that made the recording. Only this build is guaranteed to replay the same trace. */
  readonly build?: string;
  readonly seed: number;
  /** Whether the run was judged strictly. Its replay is judged in the same way. */
  readonly isStrict?: boolean | undefined;
  readonly neighbours: readonly NeighbourPlan[];
  readonly clientHosts?: readonly string[] | undefined;
  /**
   * If set, `scenario.without` lists the disabled invariants. Absent in releases where any neighbour disabled them all.
   */
  readonly listsDisabledInvariants?: true;
  readonly scenario: ScenarioModel;
}

export interface RecordedInput {
  readonly time: number;
  readonly lane: number;
  readonly input: PlainValue;
}

export interface RecordingEnd {
  /** The virtual time at which the run ended, in microseconds. Later events are ignored. */
  readonly ended: number;
  readonly traceHash: string;
}

export const RECORDING_FORMAT = 'quorate/1';

/** Writes a recording. If the disk fills up, the run continues and the error is reported at the end. */
export class Recorder {
  private readonly descriptor: number;
  private failure: QuorateError | undefined;

  /** @throws QuorateError as {@link writeOutput} */
  constructor(
    private readonly file: string,
    header: RecordingHeader,
  ) {
    // Append to the final path, so that the recording survives a crash.
    const portableHeader = { ...header, scenario: withRelativePlugins(file, header.scenario) };
    const isDirect = withWriteErrors(file, () => isStream(file));
    if (!isDirect) {
      writeOutput(file, `${stringifyTagged(portableHeader)}\n`);
      // After a crash, the checksum of the header alone would make the recording look edited.
      forgetChecksum(file);
    }
    this.descriptor = withWriteErrors(file, () => openSync(file, 'a'));
    if (isDirect) this.write([portableHeader]);
  }

  /** Writes synchronously: the recording must contain the input even if a program then hangs. */
  append(inputs: readonly RecordedInput[]): void {
    this.write(inputs);
  }

  /**
   * @param end undefined if the thread of the run failed
   * @throws QuorateError command-line/unwritable
   */
  close(end: RecordingEnd | undefined): void {
    if (end) this.write([end]);
    closeSync(this.descriptor);
    recordChecksum(this.file);
    if (this.failure) throw this.failure;
  }

  private write(lines: readonly (RecordingHeader | RecordedInput | RecordingEnd)[]): void {
    if (this.failure) return;
    try {
      appendFileSync(this.descriptor, lines.map((line) => `${stringifyTagged(line)}\n`).join(''));
    } catch (error) {
      this.failure = unwritableError(this.file, error);
    }
  }
}
