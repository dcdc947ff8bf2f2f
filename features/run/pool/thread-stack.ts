/** Reads the stack of a busy worker thread. Only the inspector can interrupt it without ending it. */

import type { Session } from 'node:inspector';
import { fileURLToPath } from 'node:url';
import { isUserPath } from '../../../core/workers/call-origin.ts';

/** A thread in native code does not answer. */
const ANSWER_TIMEOUT_MS = 2_000;
const STACK_REQUEST = JSON.stringify({
  id: 1,
  method: 'Runtime.evaluate',
  params: { expression: 'Error.stackTraceLimit = 50, new Error().stack' },
});
const MAX_FRAMES = 5;
const SCRIPT_OF_FRAME = /^\s*at (?:.*? \()?(.+):\d+:\d+\)?$/;

/** Returns the innermost frames of the user's code, one to a line. Empty if there are none, or they cannot be read. */
export async function userFramesOf(threadId: number): Promise<string> {
  const stack = await stackOf(threadId).catch(() => '');
  const frames = stack.split('\n').filter(isUserFrame).slice(0, MAX_FRAMES);
  return frames.map((frame) => frame.trim()).join('\n');
}

function isUserFrame(frame: string): boolean {
  const [, script = ''] = SCRIPT_OF_FRAME.exec(frame) ?? [];
  const path = script.startsWith('file:') ? fileURLToPath(script) : script;
  return isUserPath(path) && !/node_modules.(jiti|piscina)\b/.test(path);
}

/** @throws if Node was built without the inspector */
async function stackOf(threadId: number): Promise<string> {
  const inspector = await import('node:inspector');
  const session = new inspector.Session();
  session.connect();

  let timer: NodeJS.Timeout | undefined;
  try {
    return await new Promise((resolve) => {
      timer = setTimeout(() => resolve(''), ANSWER_TIMEOUT_MS);
      requestStack(session, threadId, resolve);
    });
  } finally {
    clearTimeout(timer);
    session.disconnect();
  }
}

function requestStack(session: Session, threadId: number, onStack: (stack: string) => void): void {
  session.on('NodeWorker.attachedToWorker', ({ params: { sessionId, workerInfo } }) => {
    // Only the title, as in `[worker 3]`, has the thread's id. `workerId` counts in another order.
    if (Number(/\d+/.exec(workerInfo.title)?.[0]) !== threadId) return;
    session.post('NodeWorker.sendMessageToWorker', { sessionId, message: STACK_REQUEST });
  });
  session.on('NodeWorker.receivedMessageFromWorker', ({ params }) =>
    onStack(String(JSON.parse(params.message).result?.result?.value ?? '')),
  );
  session.post('NodeWorker.enable', { waitForDebuggerOnStart: false }, (error) => {
    if (error) onStack('');
  });
}
