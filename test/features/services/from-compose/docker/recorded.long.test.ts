/**
 * Runs generated stacks, and compares what their processes see with what they saw in Docker.
 * `npm run tool -- record:docker` records that. `DOCKER_ANSWERS` names another recording.
 */

import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, test } from 'vitest';
import { start } from '../../../../support/cli.ts';
import { scratchDirectory } from '../../../../support/scratch.ts';
import { type Answer, readOutput } from './answers.ts';
import { buildImages } from './images.ts';
import { type Container, containersOf, drawStack, type Stack, writeStack } from './stacks.ts';

const recording = process.env.DOCKER_ANSWERS ?? join(import.meta.dirname, 'recorded.jsonl');
const answers: Answer[] = readFileSync(recording, 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line));

const root = scratchDirectory();
beforeAll(() => buildImages(join(root, 'images')));

// Docker was recorded as root, who owned the bound files.
test.skipIf(process.getuid?.() !== 0).concurrent.for(answers)(
  'stack $seed',
  async (answer, { expect }) => {
    const stack = drawStack(answer.seed);
    const directory = join(root, stack.project);
    mkdirSync(directory);
    writeStack(stack, directory);
    symlinkSync(join(root, 'images'), join(directory, 'images'));
    writeFileSync(join(directory, 'scenario.yaml'), JSON.stringify(scenarioOf(stack, answer)));

    const args = ['run', 'scenario.yaml', '--allow-commands', '--no-strict', '--keep-logs', 'logs'];
    const env = { XDG_CACHE_HOME: join(root, 'cache') };
    const { code, stdout, stderr } = await start(args, env, directory).ended;
    expect(code, stdout + stderr).toBe(answer.isUp ? 0 : 1);
    if (!answer.isUp) return;

    const output = readOutput(stack, (container) => {
      const logs = join(directory, 'logs/scenario', hostOf(stack, container));
      return readFileSync(
        join(logs, readdirSync(logs).find((name) => name.endsWith('.log'))!),
        'utf8',
      );
    });
    expect(output).toEqual({ lines: answer.lines, waits: answer.waits });
  },
);

function hostOf({ services }: Stack, { service, replica }: Container): string {
  const { deploy, hostname = service } = services[service]!;
  return deploy ? `${service}-${replica}` : hostname;
}

function scenarioOf(stack: Stack, { stopStatus }: Answer) {
  const { services, stopped, restarted } = stack;
  const roleOf = ({ service }: Container) => service.replace(/^./, (first) => first.toUpperCase());
  const prints = (container: Container, contains: string) => ({
    expect: { log: roleOf(container), host: hostOf(stack, container), contains },
    within: '25s',
  });
  const fault = (name: string, container: Container) => ({
    fault: name,
    process: roleOf(container),
    host: hostOf(stack, container),
  });

  const members = containersOf(services).filter(
    ({ service }) => !services[service]!.environment.IS_JOB,
  );
  const exit = {
    event: 'process/exited',
    program: roleOf(restarted),
    host: hostOf(stack, restarted),
    code: stopStatus,
    since: 'restart',
  };
  const afterStart = [
    ...(stopped ? [fault('stop', stopped)] : []),
    { ...fault('restart', restarted), as: 'restart' },
    { expect: exit },
    prints(restarted, 'has looked around'),
    { wait: '500ms' },
  ];
  return {
    name: stack.project,
    cluster: { compose: './compose.yaml', 'ready-within': '25s' },
    timeline: [
      ...members.map((member) => prints(member, 'listening')),
      ...(stopStatus === undefined ? [] : afterStart),
    ],
  };
}
