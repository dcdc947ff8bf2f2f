/** The table of strict rules, and how flags, the environment, the configuration and `play` select a level. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { CHECK_NOTE_CODES, LATEST_STRICT_LEVEL, STRICT_RULES } from '../../../core/rules/levels.ts';
import { SURPRISES } from '../../../core/scenario/validate/surprises.ts';
import { play } from '../../../features/test-api/index.ts';
import { quorate } from '../../support/cli.ts';
import { scratchDirectory } from '../../support/scratch.ts';

test('every note has a row in the strict levels table', () => {
  const codes = [...CHECK_NOTE_CODES, ...SURPRISES];
  expect(codes.filter((code) => !Object.hasOwn(STRICT_RULES, code))).toEqual([]);
});

const FAILS_LEVEL_2 = `cluster: { hosts: [m1, m2] }
timeline:
  - { fault: power-off, host: m1 }
  - steps: [{ expect: { count: m2, is: 1 }, within: 1m }]
`;

function project(config: string, scenario = FAILS_LEVEL_2): string {
  const folder = scratchDirectory();
  writeFileSync(join(folder, 's.yaml'), scenario);
  writeFileSync(join(folder, 'quorate.config.yaml'), `executor: inline\n${config}\n`);
  return folder;
}

test.each<[string[], string | undefined, string, number]>([
  [['--strict'], undefined, '', 0],
  [['--strict-level', '2'], undefined, '', 1],
  [['--strict'], '2', '', 1],
  [[], '2', 'strict: false', 1],
  [[], undefined, 'strictLevel: 2', 1],
  [['--strict-level', '1'], '2', 'strictLevel: 2', 0],
  [['--no-strict'], '2', 'strictLevel: 2', 0],
  [[], undefined, 'strictLevel: 2\nstrict: false', 0],
  [['--strict-level', '6'], undefined, '', 2],
  [[], 'two', '', 2],
  [[], undefined, 'strictLevel: 0', 2],
])(
  'flags %j, environment %s and configuration %j exit with %i',
  async (flags, level, config, code) => {
    const ended = await quorate(
      ['run', 's.yaml', ...flags],
      { QUORATE_STRICT_LEVEL: level },
      project(config),
    );
    expect(ended.code, ended.stdout + ended.stderr).toBe(code);
    if (code === 0) expect(ended.stdout).toContain('proves nothing');
    if (code === 1) expect(ended.stdout).toMatch(/quorate run .*--strict-level 2/);
    if (code === 2) expect(ended.stderr).toContain('1, 2, 3, 4 or 5');
  },
);

test('`play` accepts a strict level, and rejects an unknown one', async () => {
  expect((await play(FAILS_LEVEL_2, { strict: true })).passed).toBe(true);
  expect((await play(FAILS_LEVEL_2, { strictLevel: 2 })).passed).toBe(false);
  await expect(play(FAILS_LEVEL_2, { strictLevel: 6 as 5 })).rejects.toThrow('1, 2, 3, 4 or 5');
});

test('merged shards keep their strict level, and a shard without one counts as level 1', async () => {
  const folder = project('strictLevel: 2\nseeds: 1..2\njobs: 1');
  const merge = async () => (await quorate(['merge-reports', 'a.json'], {}, folder)).code;
  await quorate(['run', 's.yaml', '--shard', '1/1', '--reporter', 'json=a.json'], {}, folder);
  expect(await merge()).toBe(1);
  const report = JSON.parse(readFileSync(join(folder, 'a.json'), 'utf8'));
  for (const scenario of report.scenarios) delete scenario.strictLevel;
  writeFileSync(join(folder, 'a.json'), JSON.stringify(report));
  expect(await merge()).toBe(0);
});

test('the replay command omits the line if running up to it could leave a job pending', async () => {
  const folder = project(
    'strictLevel: 2',
    `cluster: { hosts: [m1] }
timeline:
  - { host: m1, run: "(sleep 9; reboot) &" }
  - { wait: 1s }
`,
  );
  expect((await quorate(['run', 's.yaml:3'], {}, folder)).code).toBe(0);
  expect((await quorate(['run', 's.yaml'], {}, folder)).stdout).toContain('run s.yaml --seed 1');
});

test.each(['project', 'plugin', 'real-service/project'])(
  'the %s template selects the latest level',
  (template) => {
    const config = readFileSync(`templates/${template}/quorate.config.yaml`, 'utf8');
    expect(config).toContain(`strictLevel: ${LATEST_STRICT_LEVEL}`);
  },
);
