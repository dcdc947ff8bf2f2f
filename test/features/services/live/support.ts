/** A cluster with one real member, `db`, and clients for its published ports. */

import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { stringify } from 'yaml';
import { tempProject } from '../../../support/temp-project.ts';

export const SECRET = 'hunter2-9f8e7d6c5b4a';
export const UP = { expect: { count: 'up Echo', is: 1 }, within: '1m' };

export function echoProject(files = {}, more = {}) {
  const Echo = {
    command: `exec ${process.execPath} echo.mjs`,
    env: { TOKEN: SECRET },
    states: { up: 'is up' },
  };
  const cluster = { programs: { Echo }, hosts: { db: { roles: 'Echo' } }, ...more };
  return tempProject({
    'echo.mjs': readFileSync(join(import.meta.dirname, 'echo.mjs'), 'utf8'),
    'cluster.yaml': stringify({ plugins: [], ...cluster }),
    ...files,
  });
}

/** Rejects if the port refuses. `heard` has all that arrives: the data, `end`, and error codes. */
export async function dial(address: string): Promise<Socket & { heard: string[] }> {
  const [host, port] = address.split(':');
  const socket = Object.assign(connect({ host, port: Number(port) }), { heard: [] as string[] });
  onTestFinished(() => void socket.destroy());
  await once(socket, 'connect');

  socket.on('data', (bytes) => socket.heard.push(String(bytes)));
  socket.on('end', () => socket.heard.push('end'));
  socket.on('error', (error: NodeJS.ErrnoException) => socket.heard.push(error.code!));
  return socket;
}

export async function ask(socket: Socket, text: string): Promise<string> {
  socket.write(text);
  return String(await once(socket, 'data'));
}

export function closed(socket: Socket): Promise<void> {
  return new Promise((resolve) =>
    socket.closed ? resolve() : socket.once('close', () => resolve()),
  );
}
