/** Records what the processes of generated stacks see in Docker. It needs root, an engine and `docker-compose`. */

import { execFile } from 'node:child_process';
import { appendFileSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { promisify } from 'node:util';
import {
  type Answer,
  readOutput,
} from '../../test/features/services/from-compose/docker/answers.ts';
import { buildImages, IMAGES } from '../../test/features/services/from-compose/docker/images.ts';
import {
  type Container,
  containersOf,
  drawStack,
  type Stack,
  writeStack,
} from '../../test/features/services/from-compose/docker/stacks.ts';

const PATIENCE_MS = 25_000;
const POLL_MS = 1_000;
const SAMPLE = join(
  import.meta.dirname,
  '../../test/features/services/from-compose/docker/recorded.jsonl',
);

const [count = '20', firstSeed = '1', file = SAMPLE] = process.argv.slice(2);
const seeds = Array.from({ length: Number(count) }, (_, at) => Number(firstSeed) + at);

using scratch = mkdtempDisposableSync(join(tmpdir(), 'quorate-docker-'));
await buildImages(scratch.path);
for (const name of Object.keys(IMAGES))
  await docker('load', '-i', join(scratch.path, `${name}.tar`));

// An engine has each `container_name` only once, so the stacks that set one take turns.
const { named = [], unnamed = [] } = Object.groupBy(seeds, (seed) =>
  Object.values(drawStack(seed).services).some((service) => service.container_name)
    ? 'named'
    : 'unnamed',
);
const shared = unnamed.values();
writeFileSync(file, '');
await Promise.all([named, shared, shared].map(recordInTurn));

async function recordInTurn(queue: Iterable<number>): Promise<void> {
  for (const seed of queue) {
    try {
      appendFileSync(file, `${JSON.stringify({ seed, ...(await record(drawStack(seed))) })}\n`);
    } catch (error) {
      const why = String(error).trim().split('\n').at(-1);
      process.stderr.write(`Stack ${seed} is not recorded: ${why}\n`);
      process.exitCode = 1;
    }
  }
}

async function record(stack: Stack): Promise<Omit<Answer, 'seed'>> {
  const cwd = join(scratch.path, stack.project);
  const compose = (...args: string[]) => promisify(execFile)('docker-compose', args, { cwd });
  writeStack(stack, cwd);

  try {
    await compose('up', '--detach');
    return (await comesUp(stack)) ? await restartOne(stack) : { isUp: false };
  } catch (error) {
    if (!/dependency failed to start/.test(String(error))) throw error;
    return { isUp: false };
  } finally {
    await compose('down', '--volumes', '--timeout', '0');
  }
}

async function comesUp(stack: Stack): Promise<boolean> {
  const { services } = stack;
  const members = containersOf(services).filter(
    ({ service }) => !services[service]!.environment.IS_JOB,
  );
  const names = members.map((member) => nameOf(stack, member));

  for (
    const deadlineMs = Date.now() + PATIENCE_MS;
    Date.now() < deadlineMs;
    await setTimeout(POLL_MS)
  ) {
    const states = await docker(
      'inspect',
      '-f',
      '{{.State.Status}} {{with .State.Health}}{{.Status}}{{end}}',
      ...names,
    );
    if (states.includes('exited')) return false;
    if (/starting|unhealthy/.test(states)) continue;

    const logs = await Promise.all(names.map(logOf));
    if (logs.every((log) => log.includes('listening'))) return true;
  }
  return false;
}

async function restartOne(stack: Stack): Promise<Omit<Answer, 'seed'>> {
  const { services, stopped, restarted } = stack;
  const name = nameOf(stack, restarted);
  if (stopped) await docker('stop', nameOf(stack, stopped));
  await docker('stop', name);
  const stopStatus = Number(await docker('inspect', '-f', '{{.State.ExitCode}}', name));

  await docker('start', name);
  const deadlineMs = Date.now() + PATIENCE_MS;
  while (!(await logOf(name)).includes('has looked around\nlistening')) {
    if (Date.now() > deadlineMs)
      throw new Error(`${name} has not come back:\n${await logOf(name)}`);
    await setTimeout(POLL_MS);
  }

  const logs = new Map<string, string>();
  for (const each of containersOf(services).map((container) => nameOf(stack, container)))
    logs.set(each, await logOf(each));
  return {
    isUp: true,
    stopStatus,
    ...readOutput(stack, (container) => logs.get(nameOf(stack, container))!),
  };
}

function nameOf({ project, services }: Stack, { service, replica }: Container): string {
  return services[service]!.container_name ?? `${project}-${service}-${replica}`;
}

function logOf(name: string): Promise<string> {
  return docker('logs', name);
}

async function docker(...args: string[]): Promise<string> {
  return (await promisify(execFile)('docker', args)).stdout;
}
