/** Reads the body of `POST /exec`, which only an attached shell sends. */

import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import type { Execution } from '../../machine/keeper/network-protocol.ts';

/** @throws QuorateError serve/bad-text */
export function readExecution(body: string): Execution {
  try {
    const { args, socketPath, terminal } = JSON.parse(body) as Execution;
    const { type = '', rows = 0, columns = 0 } = terminal ?? {};
    const isValid =
      args.length > 0 &&
      [...args, socketPath, type].every((text) => typeof text === 'string') &&
      [rows, columns].every(Number.isInteger);
    // Node would take anything but an absolute path for a port.
    if (isValid && socketPath.startsWith('/'))
      return { args: [...args], socketPath, terminal: terminal && { type, rows, columns } };
  } catch {
    // The error below covers a body that is no JSON.
  }
  throw new QuorateError('serve/bad-text', { why: 'it is not a request of `:exec`' });
}
