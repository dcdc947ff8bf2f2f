/** Values that nothing uses, and `${name}` for `${{ name }}`: which get a note, and with what effect. */

import { describe, expect, test } from 'vitest';
import { noteToProblem } from '../../../../core/result/stored-notes.ts';
import { loadScenarios } from '../../../../core/scenario/load-scenarios.ts';

const CLUSTER = 'cluster: { hosts: [m1, m2] }';

interface Input {
  readonly params?: Record<string, string>;
  readonly shared?: string;
}

async function load(text: string, { params = {}, shared = '' }: Input = {}) {
  const whole = text.includes('cluster:') ? text : `${text}\n${CLUSTER}`;
  const texts = new Map(Object.entries({ 's.yaml': whole, 'shared.yaml': shared }));
  const { scenarios, problems } = await loadScenarios(['s.yaml'], { texts, params });
  expect(problems).toEqual([]);
  return scenarios[0]!.notes ?? [];
}

/** Each note as `code`, or as `(code)` if it only informs. */
async function notesOf(text: string, input?: Input): Promise<string> {
  const notes = (await load(text, input)).map(({ code, effect }) =>
    effect === 'doubts' ? code : `(${code})`,
  );
  return [...new Set(notes)].join(' ').replaceAll('check/', '');
}

const run = (...commands: string[]) =>
  `timeline: ${JSON.stringify(commands.map((run) => ({ host: 'm1', run })))}`;

describe('a matrix key', () => {
  test.each([
    [`matrix: { n: [1, 2] }\n${run('echo')}`, 'unused-matrix'],
    [`matrix: { n: [1, 2] }\n${run('echo ${{ matrix.n }}')}`, ''],
    [`matrix: { n: [1, 2], nn: [3, 4] }\n${run('echo ${{ matrix.nn }}')}`, 'unused-matrix'],
    [`matrix: { n: [1, 2] }\nname: with \${{ matrix.n }}\n${run('echo')}`, 'unused-matrix'],
    [`matrix: { n: [1] }\nname: with \${{ matrix.n }}\n${run('echo')}`, ''],
    [`matrix: { n: [1] }\n${run('echo')}`, '(unused-matrix)'],
    [`matrix: { n: [{ a: 1 }, { a: 2 }] }\n${run('echo ${{ matrix.n.a }}')}`, ''],
  ])('a matrix key gets a note only if it is unused: %s', async (text, notes) =>
    expect(await notesOf(text)).toBe(notes),
  );
});

describe('a parameter', () => {
  const unused = `params: { n: 1 }\n${run('echo')}`;
  const uses = (given: string) => `timeline: [{ use: ./shared.yaml${given} }]`;
  const shared = (command: string) =>
    `params: { n: 1 }\n${run(command).replace('timeline', 'steps')}`;

  test.each<[string, Input, string]>([
    [unused, {}, '(unused-param)'],
    [unused, { params: { n: '2' } }, 'unused-param'],
    [`params: { n: 1 }\n${run('echo ${{ params.n }}')}`, { params: { n: '2' } }, ''],
    [
      `params: { n: 1 }\nmatrix: { m: ["\${{ params.n }}"] }\n${run('echo ${{ matrix.m }}')}`,
      {},
      '',
    ],
    [uses(''), { shared: shared('echo') }, '(unused-param)'],
    [uses(', with: { n: 2 }'), { shared: shared('echo') }, 'unused-param'],
    [uses(', with: { n: 2 }'), { shared: shared('echo ${{ params.n }}') }, ''],
    [uses(''), { shared: shared('echo ${n}') }, '(unused-param) single-braces'],
  ])('a parameter gets a note only if it is unused: %s with %j', async (text, input, notes) =>
    expect(await notesOf(text, input)).toBe(notes),
  );
});

describe('single braces', () => {
  const sized = (...commands: string[]) => `let: { size: 1m }\n${run(...commands)}`;
  const withConf = (keys: string) =>
    `let: { data: /d }\ncluster: { extends: quorate/zookeeper, conf: { zoo.cfg: { ${keys} } } }\n${run('echo')}`;

  test.each([
    [sized('echo ${size}'), 'single-braces'],
    [sized('echo "it\'s ${size}"'), 'single-braces'],
    [sized('dd if=/dev/zero size=${size}'), 'single-braces'],
    [sized('echo ${other} ${size:-1} \\${size}'), ''],
    [sized('size=2', 'echo ${size}'), ''],
    [sized('for size in 1 2; do echo ${size}; done'), ''],
    [sized('echo 1 2 | while read -r name size; do echo ${size}; done'), ''],
    [sized("grep -F '${size}' /f"), '(single-braces)'],
    [sized('. /etc/sizes', 'echo ${size}'), '(single-braces)'],
    [`let: { HOME: x }\n${run('echo ${HOME}')}`, ''],
    ['let: { n: x }\ntimeline: [{ host: m1, run: "echo ${n}", env: { n: 1 } }]', ''],
    ['let: { n: x }\ntimeline: [{ host: m1, run: env, env: { n: "${n}" } }]', 'single-braces'],
    ['let: { n: x }\ntimeline: [{ host: m1, write: /f, content: "${n}" }]', '(single-braces)'],
    ['timeline: [{ each: { n: [1] }, steps: [{ host: m1, run: "echo ${n}" }] }]', 'single-braces'],
    [
      'timeline: [{ host: m1, run: id, as: a }, { host: m1, run: "echo ${a.stdout}" }]',
      'single-braces',
    ],
    [withConf('traceFile: "${data}/name"'), 'single-braces'],
    [withConf('traceFile: "${data}/name", data: /d'), 'ignored-property'],
    [withConf('traceFile: "${hadoop.tmp.dir}/name"'), ''],
  ])('single braces get a note only if they look like a placeholder: %s', async (text, notes) =>
    expect(await notesOf(text)).toBe(notes),
  );

  test('the notes point at the braces and at the key, and say what to write instead', async () => {
    const notes = await load(
      'matrix: { size: [1, 2] }\ntimeline:\n  - { host: m1, run: "echo ${size}" }',
    );
    const hint = expect.stringContaining('`${{ matrix.size }}`');
    expect(notes.map(noteToProblem)).toMatchObject([
      { code: 'check/single-braces', at: { line: 3, column: 28, length: 7 }, hint },
      { code: 'check/unused-matrix', at: { line: 1, column: 11 }, hint },
    ]);
  });
});
