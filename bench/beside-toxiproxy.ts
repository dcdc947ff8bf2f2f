/**
 * Compares a published port of `quorate serve` with Toxiproxy, and with Docker's proxy if that is on the PATH. Each relays
 * to the same echo server. One client measures them in turn, and each figure is the median of its rounds.
 */

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout } from 'node:timers/promises';
import { findProgram } from '../features/machine/tools/programs.ts';
import { median } from './beside-build.ts';
import type { Compared } from './beside-real.ts';
import { CLI, SOURCES, temporaryDirectory } from './places.ts';
import { run } from './processes.ts';
import { freePorts } from './sides.ts';

const TOXIPROXY = 'github.com/Shopify/toxiproxy/v2/cmd/server@v2.13.0';
const ECHO = join(SOURCES, 'test/features/services/live/echo.mjs');
const LOOPBACK = '127.0.0.1';
const ROUNDS = 7;
const ROUND_TRIPS = 5_000;
const STREAM_MB = 512;
const CONNECTIONS = 1_000;
const FAULTS = 20;

interface Relay {
  readonly port: number;
  /** Makes the connections hang, and returns how to end that. */
  readonly cut?: () => Promise<() => Promise<void>>;
}

/** @throws Error without Go, or without what real processes need */
export async function besideToxiproxy(
  report: (compared: Compared, ofDocker: number | undefined) => void,
): Promise<void> {
  using stack = new DisposableStack();
  const launch: Launcher = (program, ...args) =>
    stack.adopt(spawn(program, args, { stdio: ['ignore', 'pipe', 'ignore'] }), (child) =>
      child.kill(),
    );

  const [echoPort, ...ports] = (await freePorts(4)) as [number, number, number, number];
  await once(launch(process.execPath, ECHO, LOOPBACK, `${echoPort}`).stdout!, 'data');
  const ours = await startServe(launch);
  const theirs = await startToxiproxy(launch, echoPort, ports[0], ports[1]);
  const docker = await startDockerProxy(launch, echoPort, ports[2]);

  const direct = { port: echoPort };
  const addedUs = async (relay: Relay) => (await roundTripUs(relay)) - (await roundTripUs(direct));
  const measures = [
    { name: 'relay: added round trip', unit: 'µs', more: false, measure: addedUs },
    { name: 'relay: one connection', unit: 'MB/s', more: true, measure: throughputMbPerSecond },
    { name: 'relay: 1,000 connections', unit: 'ms', more: false, measure: manyConnectionsMs },
    { name: 'relay: until a cut is in force', unit: 'ms', more: false, measure: cutMs },
  ];

  for (const { measure, ...figure } of measures) {
    const relays = [ours, theirs, ...(docker && measure !== cutMs ? [docker] : [])];
    const rounds = relays.map((): number[] => []);
    for (let round = 0; round < ROUNDS; round++)
      for (const [at, relay] of relays.entries()) rounds[at]!.push(await measure(relay));

    const medians = rounds.map(median);
    report({ ...figure, ours: medians[0]!, theirs: medians[1]! }, medians[2]);
  }
}

type Launcher = (program: string, ...args: string[]) => ChildProcess;

async function startServe(launch: Launcher): Promise<Relay> {
  const file = join(temporaryDirectory(), 'cluster.yaml');
  const Echo = { command: `exec "${process.execPath}" "${ECHO}"`, states: { up: 'is up' } };
  writeFileSync(file, JSON.stringify({ programs: { Echo }, hosts: { db: { roles: 'Echo' } } }));

  const flags = ['--allow-commands', '--json', '--forward', 'db:7000=0'];
  const { stdout } = launch(process.execPath, CLI, 'serve', file, ...flags);
  const { value: line } = await createInterface(stdout!)[Symbol.asyncIterator]().next();
  if (!line) throw new Error('`quorate serve` did not start');
  const { control, forwarded } = JSON.parse(line);

  return {
    port: Number(forwarded['db:7000'].split(':')[1]),
    async cut() {
      await send('POST', `${control}/step`, { fault: 'partition', between: ['outside', 'db'] });
      return () => send('POST', `${control}/step`, { heal: 'all' });
    },
  };
}

async function startToxiproxy(
  launch: Launcher,
  echoPort: number,
  apiPort: number,
  port: number,
): Promise<Relay> {
  const directory = temporaryDirectory();
  run('env', [`GOBIN=${directory}`, 'go', 'install', TOXIPROXY]);
  // By default, it logs each connection.
  launch(
    'env',
    'LOG_LEVEL=fatal',
    join(directory, 'server'),
    '-port',
    `${apiPort}`,
  ).stdout!.resume();
  await untilOpen(apiPort);

  const proxies = `http://${LOOPBACK}:${apiPort}/proxies`;
  const [listen, upstream] = [port, echoPort].map((number) => `${LOOPBACK}:${number}`);
  await send('POST', proxies, { name: 'db', listen, upstream });

  return {
    port,
    async cut() {
      const toxic = { name: 'cut', type: 'timeout', attributes: { timeout: 0 } };
      await send('POST', `${proxies}/db/toxics`, toxic);
      return () => send('DELETE', `${proxies}/db/toxics/cut`);
    },
  };
}

async function startDockerProxy(
  launch: Launcher,
  echoPort: number,
  port: number,
): Promise<Relay | undefined> {
  const program = findProgram('docker-proxy');
  if (!program) return undefined;

  const host = ['-host-ip', LOOPBACK, '-host-port', `${port}`];
  const container = ['-container-ip', LOOPBACK, '-container-port', `${echoPort}`];
  // It reports its start on descriptor 3, and then closes that.
  launch('sh', '-c', 'exec "$0" "$@" 3>/dev/null', program, ...host, ...container);
  await untilOpen(port);
  return { port };
}

async function roundTripUs({ port }: Relay): Promise<number> {
  const socket = await dial(port);
  const timesUs: number[] = [];
  for (let trip = 0; trip < ROUND_TRIPS; trip++) {
    const beganMs = performance.now();
    await ping(socket);
    timesUs.push((performance.now() - beganMs) * 1_000);
  }
  socket.destroy();
  return median(timesUs);
}

/** Each byte passes the relay in both directions. */
async function throughputMbPerSecond({ port }: Relay): Promise<number> {
  const socket = await dial(port);
  const megabyte = Buffer.alloc(1_000_000);
  const beganMs = performance.now();

  // Toxiproxy would take a half-close for the end of both directions.
  for (let sent = 0; sent < STREAM_MB; sent++) socket.write(megabyte);
  socket.on('data', () => socket.bytesRead === STREAM_MB * megabyte.length && socket.destroy());
  await once(socket, 'close');
  return STREAM_MB / ((performance.now() - beganMs) / 1_000);
}

/** Until all are open, and each has had an answer. */
async function manyConnectionsMs({ port }: Relay): Promise<number> {
  const beganMs = performance.now();
  const sockets = await Promise.all(
    Array.from({ length: CONNECTIONS }, () => dial(port).then(ping)),
  );
  const elapsedMs = performance.now() - beganMs;

  await Promise.all(sockets.map((socket) => once(socket.end().resume(), 'close')));
  return elapsedMs;
}

async function cutMs({ port, cut }: Relay): Promise<number> {
  const timesMs: number[] = [];
  for (let fault = 0; fault < FAULTS; fault++) {
    const socket = await ping(await dial(port));
    const beganMs = performance.now();
    const heal = await cut!();
    timesMs.push(performance.now() - beganMs);
    await heal();
    socket.destroy();
  }
  return median(timesMs);
}

async function dial(port: number): Promise<Socket> {
  const socket = connect({ host: LOOPBACK, port, noDelay: true });
  await once(socket, 'connect');
  return socket;
}

async function ping(socket: Socket): Promise<Socket> {
  socket.write('x');
  await once(socket, 'data');
  return socket;
}

async function untilOpen(port: number): Promise<void> {
  for (let attempt = 0; attempt < 100; attempt++) {
    const socket = await dial(port).catch(() => setTimeout(100));
    if (socket) return void socket.destroy();
  }
  throw new Error(`nothing listens on port ${port}`);
}

async function send(method: string, url: string, body?: object): Promise<void> {
  const headers = { 'content-type': 'application/json' };
  const response = await fetch(url, { method, headers, body: JSON.stringify(body) });
  const text = await response.text();
  if (!response.ok) throw new Error(`${method} ${url}: ${text}`);
}
