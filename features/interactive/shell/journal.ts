/** The user's requests to a run, in order. Undo replays all but the last. */

import type { InteractiveRequest } from '../../../core/runner/modes/interactive-client.ts';
import type { TypedStep, TypedStepData } from './plain-step.ts';

interface Entry {
  readonly request: InteractiveRequest;
  typed: TypedStep | undefined;
}

export class Journal {
  /** True if the run must restart and replay the journal. */
  needsReplay = false;
  private readonly entries: Entry[] = [];
  private cursor = 0;
  private abort = new AbortController();

  /** Rewinds for a new run, and returns the signal that stops that run. */
  begin(): AbortSignal {
    this.cursor = 0;
    this.needsReplay = false;
    this.abort = new AbortController();
    return this.abort.signal;
  }

  /** Returns the next recorded request to replay, or undefined once the replay has caught up. */
  next(): InteractiveRequest | undefined {
    const entry = this.entries[this.cursor];
    if (entry) this.cursor++;
    return entry?.request;
  }

  /** Records a new request and moves the replay cursor past it, since the caller sends it to the run directly. */
  add<R extends InteractiveRequest>(request: R, typed?: TypedStep): R {
    this.entries.push({ request, typed });
    this.cursor = this.entries.length;
    return request;
  }

  /** The step of the most recent request. Undefined if that request was not a typed step. */
  get last(): TypedStepData | undefined {
    return this.entries.at(-1)?.typed?.step;
  }

  /** Replaces the last step as it will be saved, for example to add its exit code. A replay is not affected. */
  amend(step: TypedStepData): void {
    const entry = this.entries.at(-1)!;
    entry.typed = { step, before: entry.typed?.before };
  }

  get steps(): readonly TypedStep[] {
    return this.entries.flatMap(({ typed }) => (typed ? [typed] : []));
  }

  get isEmpty(): boolean {
    return this.entries.length === 0;
  }

  /** Removes the last request and replays the rest. */
  undo(): void {
    this.entries.pop();
    this.needsReplay = true;
    this.stop();
  }

  /** Forgets the last request, although the run keeps its effects. */
  dropLast(): void {
    this.entries.pop();
    this.cursor = this.entries.length;
  }

  stop(): void {
    this.abort.abort();
  }
}
