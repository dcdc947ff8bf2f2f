/** The shell on real members, at a real terminal and in a pipe. */

import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { quorate, start } from '../../../support/cli.ts';
import { missingTerminal, RealTerminal } from '../../../support/real-terminal.ts';
import { scratchDirectory } from '../../../support/scratch.ts';
import { buildImages } from '../from-compose/docker/images.ts';
import { imageProject } from '../members/containers/support.ts';
import { echoProject } from './support.ts';

const images = scratchDirectory();
beforeAll(() => buildImages(images));

const COMPOSE = `services:
  db:
    image: plain
    user: app
    environment: { COLOUR: blue }
    command: [sh, -c, 'while echo tick $$((++n)); do sleep 0.2; done']
    stop_grace_period: 0s
`;

function composeProject(files = {}) {
  const { root } = imageProject({ 'compose.yaml': COMPOSE, ...files });
  symlinkSync(images, join(root, 'images'));
  return root;
}

test('a sent check does not rely on an old healthcheck, even before the first fault', async () => {
  const check = "    healthcheck: { test: '[ ! -e /state/sick ]', interval: 1s, retries: 1000 }\n";
  const root = composeProject({ 'compose.yaml': COMPOSE + check });
  const lines = ":exec db sh -c ': >/state/sick'\n:expect cluster: whole\n";
  expect((await quorate(['shell', 'compose.yaml', '--allow-commands'], {}, root, lines)).code).toBe(
    1,
  );
});

function openTerminal(words: string[], root: string) {
  const terminal = new RealTerminal([...words, '--allow-commands'], root);
  onTestFinished(() => terminal.close());
  return terminal;
}

test('a piped shell runs programs in the container, injects faults, and saves them', async () => {
  const root = composeProject();
  const lines = [
    `:exec db sh -c 'echo $COLOUR $(id -un); exit 4'`,
    ':wait 500ms',
    ':logs db 1',
    ':kill db',
    ':save lab.yaml',
    ':exec db id',
  ];
  const words = ['shell', 'compose.yaml', '--allow-commands'];
  const { code, stdout } = await quorate(words, {}, root, `${lines.join('\n')}\n`);
  expect(stdout).toMatch(/blue app\nexit 4\n.*tick \d+\n.*no real member is running on `db`/s);
  expect(code).toBe(2);
  expect(readFileSync(join(root, 'lab.yaml'), 'utf8')).toContain(
    '{ fault: kill, process: each member, host: db }',
  );
});

test.skipIf(missingTerminal())(
  'a program gets a terminal, and Ctrl-C ends only a log',
  async () => {
    const terminal = openTerminal(['shell', 'compose.yaml'], composeProject());
    await terminal.prompted();

    terminal.type(':exec db bash\r');
    await terminal.shows(/bash-[\d.]+\$$/);
    terminal.type('[ -t 0 ] && echo "$COLUMNS columns" && sleep 600\r');
    await terminal.shows('100 columns');
    terminal.press('C-c');
    await terminal.shows(/\^C\nbash-[\d.]+\$$/);
    await terminal.enter('exit 3');
    expect(terminal.screen).toMatch(/\nexit 3\nroot@db:~#$/);

    terminal.type(':logs db 0 follow\r');
    await terminal.shows(/follow\ntick \d+\ntick \d+/);
    terminal.press('C-c');
    await terminal.prompted();
    terminal.press('C-d');
    await terminal.shows('ENDED 0');
  },
);

test.skipIf(missingTerminal())(
  'at a breakpoint, members keep running, and nothing is undone',
  async () => {
    const scenario =
      'cluster: ./cluster.yaml\ntimeline:\n  - { fault: pause, process: Echo, for: 1s }\n  - { expect: { count: up Echo, is: 1 }, for: 1s }\n';
    const { root } = echoProject({ 's.yaml': scenario });
    const terminal = openTerminal(['run', 's.yaml', '--break', '4', '--no-strict'], root);
    await terminal.prompted();

    // Only the end of the pause lets this program end.
    await terminal.enter(`:exec db sh -c 'echo resumed | nc -N db 7000'`);
    expect(terminal.screen).toMatch(/^resumed$/m);

    await terminal.enter(':expect { count: up Echo, is: 2 }');
    await terminal.enter(':undo');
    await terminal.enter(':logs');
    expect(terminal.screen).toMatch(
      /the check failed.*cannot go back in time.*:logs\nis up[^\n]*\nroot/s,
    );

    terminal.type(':continue\r');
    await terminal.shows('ENDED 0');
  },
);

test('a long run names its steps without a terminal, and the member that it waits for', async () => {
  const steps = '{ fault: kill, process: Echo }, { expect: { count: up Echo, is: 1 }, within: 1h }';
  const { root } = echoProject({
    's.yaml': `name: slow\ncluster: ./cluster.yaml\ntimeline: [${steps}]\n`,
  });
  const run = start(['run', 's.yaml', '--allow-commands'], {}, root);
  await run.heard('; db is down');
  run.child.kill();
  expect((await run.ended).stderr).toMatch(
    /slow: expect.*up Echo.*\n.*, for 10.0 s now; db is down/,
  );
});
