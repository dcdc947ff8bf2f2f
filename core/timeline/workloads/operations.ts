/**
 * Runs a workload on its host. Records its operations in the trace, whose timestamps are free of clock skew.
 *
 * An event note is a string in the event's `awaits`. Unlike a field, it is not part of the trace hash. It has nothing
 * to do with the notes that checks get.
 */

import { english, messageToNotes, type Text } from '../../base/errors/message.ts';
import { compact } from '../../base/util/lists.ts';
import type {
  Operation,
  Operations,
  WorkloadDefinition,
} from '../../plugin/declarations/workload.ts';
import type { Values } from '../../plugin/values/types.ts';
import { runtimeTrace } from '../../simulator/host/event-writer.ts';
import type { ProcessSystem } from '../../simulator/host/process/process-system.ts';
import type { Program, System, Timer } from '../../simulator/host/system.ts';
import type { OperationEnd } from '../../simulator/kernel/events.ts';
import type { TraceRecord } from '../../simulator/kernel/trace.ts';
import { KEY_SUFFIX_VARIABLE } from './key-suffixes.ts';

export const STOP_COMMAND = 'stop-workload';

/** Its argument says whether the pauses are longer from now on. */
export const SLOW_COMMAND = 'slow-workload';
const SLOW_FACTOR = 4;

/** Its argument says whether the run is quiet, so that each pause is repeated until `QUIET_PAUSE_MS` have passed. */
export const QUIET_COMMAND = 'quiet';
const QUIET_PAUSE_MS = 5_000;

/** Its argument is the shortest pause from now on, in milliseconds. */
export const MIN_PAUSE_COMMAND = 'min-pause';

export const WORKLOAD_KIND = {
  started: 'workload/started',
  begun: 'workload/begun',
  ended: 'workload/ended',
  stopping: 'workload/stopping',
  verifying: 'workload/verifying',
  verified: 'workload/verified',
  measured: 'workload/measured',
} as const;

/** Prefixes the event note that names an operation's client, file or region, to distinguish it from host names. */
export const SUBJECT_PREFIX = 'for ';

/** Prefixes the event note that holds the id of an operation counted by a measure. */
export const COUNTED_OPERATION_PREFIX = 'operation ';

/** Prefixes the event note that names the host whose data has ended an operation of a history. */
export const SERVER_PREFIX = 'answered by ';

/** The event note of an operation that counts for no measure. */
export const HISTORY_ONLY = 'history only';

/** Prefixes the event note that names the host to which an operation of a history is sent. */
export const ASKED_PREFIX = 'sent to ';

/** The event note of a read of the final state. */
export const FINAL_READ = 'final read';

/** The event note of an operation whose client gave up waiting. */
export const TIMEOUT_NOTE = 'timed out';

type Call = Parameters<Operations['begin']>[2];

interface EndDetails {
  readonly output?: unknown;
  readonly isTimeout?: boolean | undefined;
}

const JSON_TYPE_TAG = / (Object|Array|String|Number|Boolean|Null|Undefined)]$/;
const STARTUP = { minMs: 1, maxMs: 3 };

/** Wraps a workload in a program. Its arguments are the workload's name, its options, and `2/3` for host 2 of 3. */
export function workloadProgram(name: string, definition: () => WorkloadDefinition): Program {
  return {
    name,
    kind: 'command',
    jvm: false,
    startup: STARTUP,
    main(sys) {
      const [, workload = name, options = '{}', share = '1/1'] = sys.argv;
      const [position = 1, hostCount = 1] = share.split('/').map(Number);
      const operations = new ProcessOperations(sys, workload, position, hostCount);

      const run = () => {
        runtimeTrace(sys).observe(WORKLOAD_KIND.started, { workload });
        return definition().main(sys, JSON.parse(options) as Values<never>, operations);
      };

      return hasPreparation(definition())
        ? Promise.resolve(definition().prepare!(sys)).then(run)
        : run();
    },
  };
}

/** Only an own property counts, since a workload that is a class instance may have an unrelated `prepare` method. */
export function hasPreparation(definition: WorkloadDefinition): boolean {
  return Object.hasOwn(definition, 'prepare') && definition.prepare !== undefined;
}

class ProcessOperations implements Operations {
  readonly keySuffix: string;
  readonly stopped: Promise<void>;
  private readonly onStop = new Set<() => void>();
  /** Measure -> the id of the earliest operation that it counts. */
  private readonly firstCountedIds = new Map<string, number>();
  private readonly knownSubjects = new Set<string>();
  stopping = false;
  private isSlow = false;
  private isQuiet = false;
  private minPauseMs = 0;
  private nextId = 1;
  private valueCount = 0;

  constructor(
    private readonly sys: System,
    private readonly workload: string,
    private readonly position: number,
    private readonly hostCount: number,
  ) {
    this.keySuffix = sys.env.get(KEY_SUFFIX_VARIABLE) ?? '';
    this.stopped = sys.promise((resolve) => this.onStop.add(resolve));
    sys.onCommand(STOP_COMMAND, () => this.stop());
    sys.onCommand(SLOW_COMMAND, (isSlow) => {
      this.isSlow = isSlow === true;
    });
    sys.onCommand(QUIET_COMMAND, (isQuiet) => {
      this.isQuiet = isQuiet === true;
    });
    sys.onCommand(MIN_PAUSE_COMMAND, (ms) => {
      this.minPauseMs = Number(ms);
    });
  }

  pause(everyMs: number): Promise<boolean> {
    const { sys } = this;
    if (this.stopping) return Promise.resolve(false);

    const micros = Math.round(everyMs * 1_000);
    const random = sys.random(`workload/${this.workload}`);
    const ms = random.int(Math.ceil(micros / 2), Math.ceil((micros * 3) / 2)) / 1_000;

    return sys.promise((resolve) => {
      const interrupt = () => {
        timer.cancel();
        resolve(false);
      };

      // A slowed workload repeats its normal pause instead of setting one long timer, so that it can speed up promptly.
      const wait = (pauseCount: number): Timer => {
        const pauseMs = Math.max(ms, this.minPauseMs);
        return sys.timer(pauseMs, () => {
          const staysQuiet = this.isQuiet && pauseMs > 0 && pauseCount * pauseMs < QUIET_PAUSE_MS;
          if (staysQuiet || (this.isSlow && pauseCount < SLOW_FACTOR)) {
            timer = wait(pauseCount + 1);
            return;
          }
          this.onStop.delete(interrupt);
          resolve(!this.stopping);
        });
      };

      let timer = wait(1);
      this.onStop.add(interrupt);
    });
  }

  /** Unique across the workload's hosts without coordination: host 2 of 3 returns 2, 5, 8 and so on. */
  uniqueValue(): number {
    return this.position + this.hostCount * this.valueCount++;
  }

  begin(what: string, subject?: string, call?: Call): Operation {
    // Attach the subject as a note, not a field: notes are not hashed, so old recordings keep their trace hash.
    return this.record(what, subject === undefined ? [] : this.subjectNotes(subject), call);
  }

  beginForHistory(what: string, call?: Call): Operation {
    return this.record(what, [HISTORY_ONLY], call);
  }

  /** Only a subject's first operation carries its translatable message, which the timeline remembers. */
  private subjectNotes(subject: Text): string[] {
    const name = english(subject);
    const note = `${SUBJECT_PREFIX}${name}`;
    if (this.knownSubjects.has(name)) return [note];
    this.knownSubjects.add(name);
    return [note, ...messageToNotes(subject)];
  }

  private record(what: string, beginNotes: string[], call: Call): Operation {
    const { sys, workload } = this;
    const id = this.nextId++;
    runtimeTrace(sys).observe(
      WORKLOAD_KIND.begun,
      { workload, id, what, ...(call && { client: `${call.client}`, input: toJson(call.input) }) },
      call ? [...beginNotes, ...notesOf(call)] : beginNotes,
    );

    let isOpen = true;
    const end = (outcome: OperationEnd, why: string, { output, isTimeout }: EndDetails) => {
      if (!isOpen) return;
      isOpen = false;
      const recorded = call && output !== undefined && { output: toJson(output) };
      const server = call && outcome === 'acknowledged' && senderOfLastRead(sys);
      const notes = compact([server && `${SERVER_PREFIX}${server}`, isTimeout && TIMEOUT_NOTE]);
      runtimeTrace(sys).observe(
        WORKLOAD_KIND.ended,
        { workload, id, end: outcome, why, ...recorded },
        notes,
      );
    };

    return {
      acknowledged: (output) => end('acknowledged', '', { output }),
      failed: (why, isTimeout) => end('failed', why, { isTimeout }),
      unknown: (why, isTimeout) => end('unknown', why, { isTimeout }),
      // Workloads may keep this function until they verify. A closure would also keep the variables above.
      countsAs: this.count.bind(this, id),
    };
  }

  private count(id: number, measure: string): void {
    this.firstCountedIds.set(measure, Math.min(id, this.firstCountedIds.get(measure) ?? id));
  }

  beginVerification(): void {
    runtimeTrace(this.sys).observe(WORKLOAD_KIND.verifying, { workload: this.workload });
  }

  verified(lost: number): void {
    if (typeof lost !== 'number')
      throw new TypeError('verified() needs the number of lost writes, such as 0');
    const { sys, workload } = this;
    runtimeTrace(sys).observe(
      WORKLOAD_KIND.verified,
      { workload, lost },
      this.firstCountedNote('lost'),
    );
  }

  measure(measure: string, value: number): void {
    const { sys, workload } = this;
    runtimeTrace(sys).observe(
      WORKLOAD_KIND.measured,
      { workload, measure, value },
      this.firstCountedNote(measure),
    );
  }

  private firstCountedNote(measure: string): string[] {
    const id = this.firstCountedIds.get(measure);
    return id === undefined ? [] : [`${COUNTED_OPERATION_PREFIX}${id}`];
  }

  private stop(): void {
    if (this.stopping) return;
    this.stopping = true;
    runtimeTrace(this.sys).observe(WORKLOAD_KIND.stopping, { workload: this.workload });
    for (const notify of this.onStop) notify();
    this.onStop.clear();
  }
}

function notesOf({ server, isFinal }: NonNullable<Call>): string[] {
  return compact([
    ['string', 'number'].includes(typeof server) && `${ASKED_PREFIX}${server}`,
    isFinal && FINAL_READ,
  ]);
}

/** Returns the rest of the event's note that has this prefix. */
export function noteOf({ awaits }: TraceRecord, prefix: string): string | undefined {
  return awaits.find((note) => note.startsWith(prefix))?.slice(prefix.length);
}

/** Returns the host that sent the data which the process has read at this very moment, if it has. */
function senderOfLastRead(sys: System): string | undefined {
  const { net, lane } = (sys as ProcessSystem).machine;
  const { lastRead } = net;
  return lastRead?.pid === sys.pid && lastRead.time === lane.now ? lastRead.from : undefined;
}

/** Serializes to JSON. Throws for a `Map` or the like, which would become `{}` and make different responses equal. */
function toJson(data: unknown): string {
  return JSON.stringify(data ?? null, (_, value: unknown) => {
    const type = Object.prototype.toString.call(value);
    if (JSON_TYPE_TAG.test(type)) return value;
    throw new TypeError(`a history records only JSON data, not ${type}`);
  });
}
