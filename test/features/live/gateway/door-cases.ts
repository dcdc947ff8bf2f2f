/**
 * The program behind door.medium.test.ts: it tries the case that its argument names, and prints the result as JSON.
 * The cases change the user and trap the timers of their process, which would break a test runner.
 */

import { once } from 'node:events';
import { createServer, type Server } from 'node:net';
import type { Machine } from '../../../../core/simulator/host/machine.ts';
import { trapCommonNodeApis } from '../../../../core/workers/forbidden-calls.ts';
import { PortListener } from '../../../../features/live/gateway/port-listener.ts';

const NOBODY = 65_534;
const realSetImmediate = setImmediate;

async function openPrivilegedPort(): Promise<object> {
  if (process.geteuid!() === 0) process.seteuid!(NOBODY);
  const door = new PortListener({ host: 'm1', port: 2181, at: 1 }, () => {});
  const { code, message } = await door.reserve().catch((error) => error);
  await door.close();
  return { code, message };
}

async function openPortInUse(): Promise<object> {
  const failures: unknown[] = [];
  /** A host with a program that is being woken for as long as it takes. */
  const busy = {
    lane: { current: { title: 'bash (pid 1)' }, fail: (why: unknown) => failures.push(why) },
    options: { self: { name: 'm1' } },
  } as unknown as Machine;
  let active: Machine | undefined;
  trapCommonNodeApis(() => active);
  const door = new PortListener({ host: 'm1', port: 2181, at: 0 }, () => {});
  const { address } = await door.reserve();
  door.set(false);
  const other = createServer().listen(Number(address.split(':')[1]), '127.0.0.1');
  await once(other, 'listening');
  const isOpenAtOnce = door.set(true);
  active = busy;
  await once((door as unknown as { readonly server: Server }).server, 'error');
  other.close();
  let isOpenLater = false;
  while (!isOpenLater) {
    await new Promise((resolve) => realSetImmediate(resolve));
    active = undefined;
    isOpenLater = door.settle();
    active = busy;
  }
  active = undefined;
  await door.close();
  return { isOpenAtOnce, isOpenLater, failures };
}

const result = await (process.argv[2] === 'privileged' ? openPrivilegedPort() : openPortInUse());
process.stdout.write(JSON.stringify(result));
