/** Queues read-only queries to a paused run, for tab completion and for the editor. */

import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import type { Registry } from '../../../core/plugin/loading/registry.ts';
import type { InteractiveRequest } from '../../../core/runner/modes/interactive-client.ts';
import type { HostProbe } from '../../../core/simulator/host/control/control.ts';
import type { PlainValue } from '../../../core/simulator/kernel/codec.ts';
import type { ColonContext, ShellAction } from './colon-command.ts';
import { colonCandidates } from './completion.ts';
import type { ShellLocation } from './location.ts';
import type { TypedStepData } from './plain-step.ts';
import type { ShellIO } from './shell-io.ts';
import { absoluteHostPath, completeCommandLine } from './typed-completion.ts';

interface PendingProbe {
  readonly request: InteractiveRequest;
  readonly answer: (value: PlainValue) => void;
}

export class ProbeQueue {
  private readonly waiting: PendingProbe[] = [];
  private wake: () => void = () => {};

  /** Resolves with the next query for the run. It stays at the head of the queue until `answer` is called. */
  async next(): Promise<InteractiveRequest> {
    while (this.waiting.length === 0) {
      await new Promise<void>((resolve) => {
        this.wake = resolve;
      });
    }
    return this.waiting[0]!.request;
  }

  answer(value: PlainValue): void {
    this.waiting.shift()?.answer(value);
  }

  /** Returns the completions for the last word of the line. */
  async complete(
    line: string,
    location: ShellLocation,
    context: ColonContext,
    registry: Registry,
  ): Promise<readonly string[]> {
    return line.startsWith(':')
      ? colonCandidates(line, context)
      : completeCommandLine(line, location, context, registry, this.probe);
  }

  /** Opens a host's file in the user's editor. Returns a step that writes it, if it changed. @throws QuorateError */
  async edit(
    { path: typedPath, editor }: Extract<ShellAction, { kind: 'edit' }>,
    location: ShellLocation,
    context: ColonContext,
    io: ShellIO,
  ): Promise<TypedStepData | undefined> {
    const { host } = location;
    const path = absoluteHostPath(typedPath, location, context);
    const file = (await this.probe(host, { kind: 'file', path })) as {
      content?: Uint8Array;
    } | null;
    // A missing file opens as empty text, so that the editor can create it.
    const isText = !file || (file.content && !file.content.includes(0));
    if (!isText) throw new QuorateError('shell/no-text', { path });

    const content = await io.edit(path, new TextDecoder().decode(file?.content), editor);
    return content === undefined ? undefined : { write: path, host, content };
  }

  /** Reads the state of a host. */
  readonly probe = (host: string, probe: HostProbe): Promise<PlainValue> =>
    new Promise((answer) => {
      this.waiting.push({ request: { kind: 'look', host, probe }, answer });
      this.wake();
    });
}
