/** Local ports that cannot be opened: a privileged one, and one that another program has taken. */

import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { createServer, type Server } from 'node:net';
import { expect, test } from 'vitest';
import { trapCommonNodeApis } from '../../../core/executor/forbidden-calls.ts';
import type { Machine } from '../../../core/machine/machine.ts';
import { PortListener } from '../../../core/serve/port-listener.ts';

const FIRST_FREE = '/proc/sys/net/ipv4/ip_unprivileged_port_start';
const PORT = 1;
const NOBODY = 65_534;
const realSetImmediate = setImmediate;
/** Elsewhere such ports are anybody's. */
const guarded = existsSync(FIRST_FREE) && Number(readFileSync(FIRST_FREE, 'utf8')) > PORT;

/** Tries it as somebody without rights, whoever runs the tests. */
async function asNobody(attempt: () => Promise<unknown>): Promise<unknown> {
  const isRoot = process.geteuid!() === 0;
  if (isRoot) process.seteuid!(NOBODY);
  try {
    return await attempt();
  } finally {
    if (isRoot) process.seteuid!(0);
  }
}

// Some systems let every user listen on every port.
if (guarded)
  test('a privileged port gives a clear error', async () => {
    const door = new PortListener({ host: 'm1', port: 2181, at: PORT }, () => {});
    const error = await asNobody(() => door.reserve().catch((reason: unknown) => reason));
    expect(error).toMatchObject({
      code: 'serve/port-refused',
      message: 'cannot open port 1 for m1: permission denied',
    });
    await door.close();
  });

/** A host with a program that is being woken for as long as it takes. */
const BUSY = {
  lane: { current: { title: 'bash (pid 1)' }, fail: () => {} },
  options: { self: { name: 'm1' } },
} as unknown as Machine;

test('a port that is in use is opened later, and never while simulated code runs', async () => {
  let active: Machine | undefined;
  trapCommonNodeApis(() => active);
  const door = new PortListener({ host: 'm1', port: 2181, at: 0 }, () => {});
  const { address } = await door.reserve();
  door.set(false);
  const other = createServer().listen(Number(address.split(':')[1]), '127.0.0.1');
  await once(other, 'listening');
  expect(door.set(true)).toBe(false);
  active = BUSY;
  await once((door as unknown as { readonly server: Server }).server, 'error');
  other.close();
  for (let settled = false; !settled; ) {
    await new Promise((resolve) => realSetImmediate(resolve));
    active = undefined;
    settled = door.settle();
    active = BUSY;
  }
  active = undefined;
  await door.close();
});
