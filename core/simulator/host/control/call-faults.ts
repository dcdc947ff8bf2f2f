/** Faults that wait for one remote call. They act on its TCP connection, so the caller sees only what a network can do. */

import type { HeldSocket, Process } from '../process/process.ts';
import { maskPaths } from '../records/call-values.ts';
import type { HitCall } from '../records/hit-call.ts';
import type { Connection, RemoteCall } from '../system.ts';

/** Which call a fault waits for, and what happens to that call. */
export interface CallFault {
  /** `fail` and `hold` act on the request, and `lose-answer` acts on a successful response. */
  readonly effect: 'fail' | 'hold' | 'lose-answer';
  /** The callers. If empty, calls from any process on the host match. */
  readonly pids: readonly number[];
  /** `create`, or `zookeeper/create` for one protocol. */
  readonly method: string;
  /** One of the call's paths. `*` is a wildcard. */
  readonly path: string | null;
  /** A function in the user's code that makes or awaits the call. */
  readonly caller?: string;
  /** Which matching call to affect, starting at 1. */
  readonly nth: number;
}

type CallStage = 'request' | 'answer';

export class CallFaults {
  private readonly waiting = new Map<string, { readonly fault: CallFault; left: number }>();
  private readonly held = new Map<string, HeldSocket>();

  constructor(
    private readonly onFired: (id: string, process: Process, call: HitCall) => void,
    private readonly aliasOf: (method: string) => string | undefined,
  ) {}

  arm(id: string, fault: CallFault): void {
    this.waiting.set(id, { fault, left: fault.nth });
  }

  /** Forgets a fault, and lets the call that it holds go on. */
  disarm(id: string): void {
    const socket = this.held.get(id);
    this.waiting.delete(id);
    this.held.delete(id);
    if (socket && ![...this.held.values()].includes(socket)) socket.setHeld(false);
  }

  /** @returns false if a fault has reset the connection */
  pass(process: Process, stage: CallStage, call: RemoteCall, connection: Connection): boolean {
    if (this.waiting.size === 0) return true;

    const socket = socketUnder(connection, process);
    if (!socket) return true;

    const name = `${call.protocol}/${call.method}`;
    const names = [name, this.aliasOf(name) ?? name];
    for (const [id, armed] of this.waiting) {
      if (!matches(armed.fault, process, stage, call, names)) continue;

      armed.left--;
      // A call fails only once. A second fault for it takes the next call.
      if (armed.left > 0 || socket.state === 'closed') continue;

      this.waiting.delete(id);
      const paths = maskPaths(call.method, call.paths());
      this.onFired(id, process, { name, paths, place: call.origin?.place ?? '' });

      if (armed.fault.effect === 'hold') {
        this.held.set(id, socket);
        socket.setHeld(true);
      } else socket.resetBothEnds();
    }

    return socket.state !== 'closed';
  }
}

/** Compares ports, because the connection may be a TLS layer on top of the socket. */
function socketUnder({ local, remote }: Connection, process: Process): HeldSocket | undefined {
  return [...process.sockets].find(
    (socket) => socket.local.port === local.port && socket.remote.port === remote.port,
  );
}

function matches(
  fault: CallFault,
  { pid }: Process,
  stage: CallStage,
  call: RemoteCall,
  names: readonly string[],
): boolean {
  const { effect, pids, method, path, caller } = fault;
  if (stage !== (effect === 'lose-answer' ? 'answer' : 'request')) return false;
  if (pids.length > 0 && !pids.includes(pid)) return false;
  if (!names.includes(method) && !names.includes(`${call.protocol}/${method}`)) return false;
  if (caller !== undefined && !call.origin?.functions.includes(caller)) return false;
  return path === null || call.paths().some((candidate) => matchesPath(path, candidate));
}

export function matchesPath(pattern: string, path: string): boolean {
  const [first = '', ...middle] = pattern.split('*');
  const last = middle.pop();
  if (last === undefined) return path === pattern;
  if (!path.startsWith(first)) return false;
  let end = first.length;
  for (const part of middle) {
    const at = path.indexOf(part, end);
    if (at === -1) return false;
    end = at + part.length;
  }
  return path.slice(end).endsWith(last);
}
