/**
 * The child process of `other-process.ts`. It receives a list of runs, executes them in order with the
 * compiled code, and replies with their outcomes.
 */

import { MessageChannel } from 'node:worker_threads';
import worker from '../../dist/features/run/pool/run-worker.cjs';

const runWorker = worker.default;

/** Larger than a host's slot in the watchdog's shared memory. */
const SLOT_BYTES = 4_096;

async function outcome({ scenario, seed }) {
  const { port1, port2 } = new MessageChannel();
  const { result, error } = await runWorker({
    scenario,
    options: {
      seed,
      executor: 'inline',
      perThread: 1,
      windows: 'reach',
      progressMemory: new SharedArrayBuffer((scenario.cluster.hosts.length + 1) * SLOT_BYTES),
    },
    port: port2,
    interrupt: new SharedArrayBuffer(4),
    traceFile: undefined,
  });
  port1.close();
  if (error) throw new Error(error.code);
  return { traceHash: result.traceHash, failure: result.failure?.message };
}

process.on('message', async (runs) => {
  const outcomes = [];
  for (const run of runs) outcomes.push(await outcome(run));
  process.send(outcomes);
});
