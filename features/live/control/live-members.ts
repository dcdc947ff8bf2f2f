/**
 * What the main thread can ask about the real members of a live run. The simulation takes no part, so the calls have a
 * channel of their own, which the run's thread opens by its name.
 */

import { randomUUID } from 'node:crypto';
import { BroadcastChannel } from 'node:worker_threads';
import {
  fromPlainError,
  type PlainError,
  toPlainError,
} from '../../../core/base/errors/plain-error.ts';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import type { Execution } from '../../machine/keeper/network-protocol.ts';
import type { Endpoint } from '../gateway/endpoints.ts';

/** What a shell needs. */
export interface MemberAccess {
  /** The lines that the host's members have printed, from number `from` on, as far as they are still kept. */
  log(host: string, from: number): Promise<LogPage>;
  /** Returns the program's exit status. @throws QuorateError serve/no-member */
  execute(host: string, execution: Execution): Promise<number>;
}

export interface LiveMembers extends MemberAccess {
  publishedPorts(): Promise<readonly Endpoint[]>;
}

export interface LogPage {
  readonly lines: readonly string[];
  /** The number of the next line. */
  readonly next: number;
}

interface Call {
  readonly id: number;
  readonly method: keyof LiveMembers;
  readonly args: readonly unknown[];
}

type Answer = { readonly id: number } & (
  | { readonly value: unknown }
  | { readonly error: PlainError }
);

/** The main thread's end. Close it when the run has ended. */
export class MembersChannel implements LiveMembers {
  readonly name = `quorate-members-${randomUUID()}`;
  private readonly channel = new BroadcastChannel(this.name).unref();
  private readonly pending = new Map<number, PromiseWithResolvers<unknown>>();
  private nextId = 0;
  private isClosed = false;

  constructor() {
    this.channel.onmessage = ({ data }) => {
      const answer = data as Answer;
      const { resolve, reject } = this.pending.get(answer.id)!;
      this.pending.delete(answer.id);
      if ('error' in answer) reject(fromPlainError(answer.error));
      else resolve(answer.value);
    };
  }

  log(host: string, from: number): Promise<LogPage> {
    return this.call('log', host, from);
  }

  execute(host: string, execution: Execution): Promise<number> {
    return this.call('execute', host, execution);
  }

  publishedPorts(): Promise<readonly Endpoint[]> {
    return this.call('publishedPorts');
  }

  close(): void {
    this.isClosed = true;
    this.channel.close();
    for (const { reject } of this.pending.values()) reject(endedError());
  }

  private async call<T>(method: Call['method'], ...args: unknown[]): Promise<T> {
    if (this.isClosed) throw endedError();
    const id = this.nextId++;
    const answer = Promise.withResolvers();
    this.pending.set(id, answer);
    this.channel.postMessage({ id, method, args } satisfies Call);
    return answer.promise as Promise<T>;
  }
}

/** The run's end. */
export function answerCalls(channelName: string, members: LiveMembers): Disposable {
  const channel = new BroadcastChannel(channelName);
  let isOpen = true;

  channel.onmessage = async ({ data }) => {
    const { id, method, args } = data as Call;
    const answer: Answer = await Reflect.apply(members[method], members, args).then(
      (value: unknown) => ({ id, value }),
      (error: unknown) => ({ id, error: toPlainError(error) }),
    );
    if (isOpen) channel.postMessage(answer);
  };

  return {
    [Symbol.dispose]() {
      isOpen = false;
      channel.close();
    },
  };
}

function endedError(): QuorateError {
  return new QuorateError('serve/ended', { why: 'the run has ended' });
}
