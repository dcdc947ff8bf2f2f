/** The steps that the default screen lists, and that no name or width changes which facts it has. */

import { expect, test } from 'vitest';
import { definePlugin } from '../../../core/plugin/index.ts';
import { failureReport } from '../../../report/failure/model/report.ts';
import { drawShortFailure } from '../../../report/failure/short-failure.ts';
import { plainFormat } from '../../../report/text/style.ts';
import { play } from '../../support/play.ts';
import { failure, scenario } from '../../support/results.ts';

const FORMAT = plainFormat(() => undefined);
const HOSTS = '{ hosts: [c1, c2] }';

async function failAfter(cluster: string, ...steps: string[]) {
  const timeline = [...steps, 'expect: { file: /absent, host: c1 }'].map(
    (step) => `  - { ${step} }`,
  );
  const text = [`cluster: ${cluster}`, 'timeline:', ...timeline].join('\n');
  const run = await play(text, { executor: 'inline' });
  const stored = run.expectFailed();

  const screen = drawShortFailure(run.result, FORMAT);
  const lines = screen
    .slice(screen.findIndex((line) => line.startsWith('   timeline')))
    .map((line) =>
      line.replace(/^ +(timeline +)?([\d.]+ s )?| +line \d+$|, last at [\d.]+ s/g, ''),
    );
  return { lines, stored, fullReport: failureReport(stored, run.result) };
}

test('commands are listed unless they only read, with the changes of leader between them', async () => {
  const { lines } = await failAfter(
    'quorate/zookeeper',
    'host: m1, run: zkCli.sh create /a',
    'host: m1, run: zkCli.sh ls / | grep a',
    'host: c1, run: export A=1',
    'host: c1, run: echo $A, env: { B: "2" }, dir: /tmp',
    'host: c1, run: umask 077',
    'host: leader QuorumPeerMain, run: zkServer.sh stop',
    'expect: { cluster: led }, within: 10s',
    'host: m1, run: zkServer.sh status',
    'heal: daemons',
  );
  expect(lines.filter((line) => !line.startsWith('→'))).toEqual([
    'm1: run: zkCli.sh create /a',
    'c1: run: export A=1',
    'c1: run: umask 077',
    'm2: run: zkServer.sh stop',
    'QuorumPeerMain on m3: now leader',
    'heal: daemons',
  ]);
});

test('an edit shows its hosts and all its properties and values, but no secret', async () => {
  const directory = `/${'long/'.repeat(120)}data`;
  const { lines, stored } = await failAfter(
    'quorate/zookeeper',
    `configure: zoo.cfg, host: [m1, m2], set: { dataDir: ${directory}, syncLimit: 7, ssl.keyStore.password: hunter2 }`,
    'host: m3, run: "echo initLimit=$((6*7)) >> /root/zookeeper-3.8.4/conf/zoo.cfg"',
    'host: m3, run: "echo odd=hunter$((1+1)) >> /root/zookeeper-3.8.4/conf/zoo.cfg"',
  );
  expect(lines[0]).toBe(
    `m1, m2: configure: zoo.cfg, set dataDir: ${directory}, syncLimit: 7, ssl.keyStore.password: …`,
  );
  expect(lines).toContain('→ zoo.cfg, set initLimit: 42');
  expect(JSON.stringify(stored)).not.toContain('hunter2');
});

test('a short timeline folds only identical rounds', async () => {
  const { lines } = await failAfter(
    HOSTS,
    'repeat: 3, steps: [{ host: c1, run: touch /a }, { host: c1, run: rm /a }]',
    'each: { h: [c1, c2] }, steps: [{ host: h, run: touch /b }]',
  );
  expect(lines).toEqual([
    'c1: run: touch /a (first of 3 rounds)',
    'c1: run: rm /a (first of 3 rounds)',
    'c1: run: touch /b',
    'c2: run: touch /b',
  ]);
});

test('long loops do not hide the step between them', async () => {
  const loop = 'repeat: 60, steps: [{ host: c1, run: touch /a }]';
  const { lines } = await failAfter(HOSTS, loop, 'host: c2, run: mkdir /b', loop);
  const folded = 'c1: run: touch /a (first of 60 rounds)';
  expect(lines).toEqual([folded, 'c2: run: mkdir /b', folded]);
});

test.each([
  [15, 0, 0],
  [16, 1, 0],
  [120, 105, 20],
])(
  'of %i steps, the screen leaves out %i, and the full report %i',
  async (count, offScreen, unstored) => {
    const commands = Array.from({ length: count }, (_, index) => `run: touch /${index}`);
    const { lines, fullReport } = await failAfter(
      HOSTS,
      ...commands.map((run) => `host: c1, ${run}`),
    );
    const notice = (omitted: number) =>
      omitted > 0 ? [`steps left out of the middle of this list: ${omitted}`] : [];

    const kept = [...commands.slice(0, 10), ...commands.slice(-5)].map((run) => `c1: ${run}`);
    const hint = offScreen > 0 ? ['(shortened; -v shows the full report)'] : [];
    expect(lines).toEqual([...kept, ...notice(offScreen), ...hint]);
    const fullLines = fullReport.timeline.map(({ text }) => String(text));
    expect(fullLines.filter((line) => line.includes('touch'))).toHaveLength(count - unstored);
    expect(fullLines.filter((line) => line.includes('left out'))).toEqual(notice(unstored));
  },
);

/** Each fact of the failure has a marker. Returns those that reach the screen. */
function markersOnScreen(factCount: number, nameLength: number, columns: number) {
  const name = 'n'.repeat(nameLength);
  const file = `${name}.yaml`;
  const letters = [...'abcdefghijklmnopqrst'].slice(0, factCount);
  const link = { timeMs: 1_000, host: name, process: 'App', key: undefined };
  const broken = letters.map((letter) => ({
    host: name,
    role: `@daemon-${letter}`,
    state: 'gone',
  }));

  const failed = failure({
    at: { file, line: 30, column: 1, length: 1 },
    actual: `exit 1\n${'output '.repeat(nameLength)}`,
    daemons: { broken, healthy: 0, unstarted: 0 },
    daemonErrors: letters.map((letter) => ({ ...link, sentence: `@error-${letter} in ${name}` })),
    timeline: letters.map((letter, line) => ({
      ...link,
      sentence: `fault: kill, host: ${name}, process: @step-${letter}`,
      path: letter,
      place: { file, line },
      effects: [{ ...link, kind: 'damage', sentence: `@effect-${letter}` }],
    })),
  });
  const screen = drawShortFailure(scenario({ name, file, failure: failed }), {
    ...FORMAT,
    columns,
  });
  return screen.join('\n').match(/@[\w-]+/g);
}

test.each([1, 2, 3, 5, 8, 15, 20])(
  'with %i facts of each kind, the same ones are shown for any names and width',
  (factCount) => {
    const markers = markersOnScreen(factCount, 1, 80);
    expect(markers).toEqual(
      expect.arrayContaining(['@daemon-a', '@error-a', '@step-a', '@effect-a']),
    );

    for (const nameLength of [2, 9, 30, 63, 120])
      for (const columns of [40, 80, 200])
        expect(markersOnScreen(factCount, nameLength, columns)).toEqual(markers);
  },
);

test('the last of several new leaders is not left as the leader once it has stepped down', async () => {
  const rivals = () =>
    definePlugin({
      name: 'rivals',
      summary: 'Has a second leader for a moment',
      roles: {
        Rival: {
          summary: 'Claims the lead',
          states: ['leader', 'follower'],
          standing: { leader: 'leads', follower: 'follows' },
          jvm: false,
          async main(sys) {
            const isStale = sys.host.name === 'c1';
            sys.state(isStale ? 'leader' : 'follower');
            await sys.sleep(1_000);
            sys.state('follower');
            await sys.sleep(isStale ? 3_000 : 1_000);
            sys.state('leader');
            await sys.sleep(1_000);
            if (isStale) sys.state('follower');
            return sys.forever();
          },
        },
      },
    });
  const cluster = { hosts: { 'c[1:2]': { roles: 'Rival' } } };
  const timeline = [{ wait: '9s' }, { expect: { file: '/absent', host: 'c1' } }];

  const { result } = await play({ cluster, timeline }, { plugins: [rivals], executor: 'inline' });
  expect(drawShortFailure(result, FORMAT).join('\n')).toMatch(
    /c1: now leader +\(last of 2 new leaders; follower from 5\.\d+ s\)/,
  );
});

test('healing a kill by its name suggests `heal: daemons`', async () => {
  const { stored } = await failAfter(
    'quorate/zookeeper',
    'fault: kill, process: QuorumPeerMain, host: m1, as: down',
    'heal: down',
  );
  expect(stored.message).toContain('is not a lasting fault');
  expect(JSON.stringify(stored)).toContain('`heal: daemons`');
});
