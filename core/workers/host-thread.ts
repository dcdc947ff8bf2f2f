/** The worker thread that runs simulated hosts, as one piscina task per run. Later runs can reuse the thread. */

import { QuorateError } from '../base/errors/quorate-error.ts';
import type { WindowResult } from '../simulator/kernel/executor.ts';
import {
  canDrainNow,
  drainMicrotasks,
  drainNow,
  outsideMicrotasks,
} from '../simulator/kernel/microtasks.ts';
import { saveBytecode } from './compiled.ts';
import { setCurrentExecutor } from './fence.ts';
import type { MachineFactory } from './host-factory.ts';
import { InlineExecutor } from './inline.ts';
import { HostsMailbox, type MailboxParts } from './mailbox.ts';
import { ProgressBoard } from './progress-board.ts';
import { TransportDecoder, TransportEncoder } from './transport.ts';

/** The thread returns to its event loop this often, so that its own output is still written. */
const REQUESTS_PER_TURN = 64;

export interface HostThreadTask {
  readonly mailbox: MailboxParts;
  readonly hostFactoryUrl: string;
  readonly specification: unknown;
  readonly lanes: readonly number[];
  readonly progressMemory: SharedArrayBuffer;
  readonly savesBytecode: boolean;
}

/** How a `QuorateError` leaves the thread, since a copied error keeps only its message. */
export type ThreadRefusal = Pick<QuorateError, 'code' | 'parameters' | 'detail'>;

/** Returns whether a later run may use this thread. */
export default async function hostThread(task: HostThreadTask): Promise<boolean> {
  // Install the traps before any plugin loads, since a module may keep references to the original functions.
  setCurrentExecutor(undefined);
  const { hostFactory } = (await import(task.hostFactoryUrl)) as {
    readonly hostFactory: MachineFactory;
  };
  const machines = await hostFactory
    .build(task.specification, task.lanes)
    .catch((error: unknown) => {
      if (!(error instanceof QuorateError)) throw error;
      const { code, parameters, detail } = error;
      throw { code, parameters, detail } satisfies ThreadRefusal;
    });

  const progressMemory = new ProgressBoard(task.progressMemory);
  for (const machine of machines) machine.progress = progressMemory;

  const executor = new InlineExecutor(machines);
  setCurrentExecutor(executor);
  await serve(new HostsMailbox(task.mailbox), executor);
  await executor.stop();
  task.mailbox.port.close();
  // Drop the reference to the executor, so that the hosts' memory can be freed.
  setCurrentExecutor(undefined);
  if (task.savesBytecode) saveBytecode();
  return hostFactory.isThreadReusable();
}

/** Executes look-ahead windows and answers queries until the run ends. */
async function serve(mailbox: HostsMailbox, executor: InlineExecutor): Promise<void> {
  const encoder = new TransportEncoder();
  const decoder = new TransportDecoder();

  let isClosed = false;
  const answerLater = async (results: Promise<readonly WindowResult[]>) =>
    mailbox.answer(encoder.results(await results));

  /**
   * Answers a batch of requests. It stops early if the mailbox closes, if microtasks cannot be drained here, or if a
   * window is asynchronous. Only in the last case does it return a promise, which resolves once that is answered.
   */
  const serveRequests = (): Promise<void> | undefined => {
    for (let left = REQUESTS_PER_TURN; left > 0; left--) {
      const message = mailbox.next();
      if (!message) {
        isClosed = true;
        break;
      }

      const request = decoder.request(message);
      const isWindow = Array.isArray(request);
      if (isWindow) {
        const results = executor.window(request);
        if (results instanceof Promise) return answerLater(results);
        mailbox.answer(encoder.results(results));
      } else {
        const answer = executor.inspect(request.lane, request.question);
        mailbox.answer(encoder.plain(answer));
      }

      if (!canDrainNow()) break;
      drainNow();
    }

    return undefined;
  };

  await answerLater(executor.start());
  while (!isClosed) {
    // Node reports unhandled rejections only when the microtask queue is drained.
    await drainMicrotasks();
    // Outside a microtask, a lane runs its programs' continuations without awaiting a promise for each event.
    await outsideMicrotasks(serveRequests);
  }
}
