/** The worker thread that runs simulated hosts, as one piscina task per run. Later runs can reuse the thread. */

import { QuorateError } from '../errors/quorate-error.ts';
import { drainMicrotasks } from '../kernel/microtasks.ts';
import { saveBytecode } from './compiled.ts';
import { setCurrentExecutor } from './fence.ts';
import { InlineExecutor } from './inline.ts';
import { HostsMailbox, type MailboxParts } from './mailbox.ts';
import { TransportDecoder, TransportEncoder } from './transport.ts';
import { ProgressBoard } from './watch.ts';
import type { MachineFactory } from './world.ts';

export interface HostThreadTask {
  readonly mailbox: MailboxParts;
  readonly worldUrl: string;
  readonly specification: unknown;
  readonly lanes: readonly number[];
  readonly watch: SharedArrayBuffer;
}

/** How a `QuorateError` leaves the thread, since a copied error keeps only its message. */
export type ThreadRefusal = Pick<QuorateError, 'code' | 'parameters' | 'detail'>;

export default async function hostThread(task: HostThreadTask): Promise<void> {
  // Install the traps before any plugin loads, since a module may keep references to the original functions.
  setCurrentExecutor(undefined);
  const { world } = (await import(task.worldUrl)) as { readonly world: MachineFactory };
  const machines = await world.build(task.specification, task.lanes).catch((error: unknown) => {
    if (!(error instanceof QuorateError)) throw error;
    const { code, parameters, detail } = error;
    throw { code, parameters, detail } satisfies ThreadRefusal;
  });
  const watch = new ProgressBoard(task.watch);
  for (const machine of machines) machine.progress = watch;
  const executor = new InlineExecutor(machines);
  setCurrentExecutor(executor);
  await serve(new HostsMailbox(task.mailbox), executor);
  await executor.stop();
  task.mailbox.port.close();
  // Drop the reference to the executor, so that the hosts' memory can be freed.
  setCurrentExecutor(undefined);
  saveBytecode();
}

/** Executes look-ahead windows and answers queries until the run ends. */
async function serve(mailbox: HostsMailbox, executor: InlineExecutor): Promise<void> {
  const encoder = new TransportEncoder();
  const decoder = new TransportDecoder();
  let answer = encoder.results(await executor.start());
  for (;;) {
    mailbox.answer(answer);
    // Yield to the event loop, since Node reports unhandled rejections only after a turn.
    await drainMicrotasks();
    const message = mailbox.next();
    if (!message) return;
    const request = decoder.request(message);
    answer = Array.isArray(request)
      ? encoder.results(await executor.window(request))
      : encoder.plain(executor.inspect(request.lane, request.question));
  }
}
