/** What a power loss keeps of data that nobody has synced. */

import { describe, expect, test } from 'vitest';
import { loadScenarios } from '../../../../../core/scenario/load-scenarios.ts';
import { play } from '../../../../support/ways.ts';

const FILES = 20;
const WRITE = `{ host: m1, run: "mkdir -p /d /e; for n in $(seq ${FILES}); do echo x > /d/$n; done" }`;
const cut = (options = '') => `{ fault: power-off, host: m1, ${options} }, { heal: everything }`;

async function resultOf(steps: string, disk = '', head = '') {
  const text = `${head}cluster: { hosts: [m1], disk: { ${disk} } }\ntimeline: [${steps}]`;
  const texts = new Map([['disk.yaml', text]]);
  const { scenarios, problems } = await loadScenarios(['disk.yaml'], { texts });
  expect(problems).toEqual([]);
  return (await play(scenarios[0]!, 1)).result;
}

/** Each file is lost by chance, so many files show whether any is at risk. */
async function keepsAll(steps: string, disk?: string, head?: string): Promise<boolean> {
  const count = `{ host: m1, run: "cat /d/* | wc -l", expect: "${FILES}" }`;
  const { failure } = await resultOf(`${steps}, ${count}`, disk, head);
  if (failure) expect(failure.actual).toMatch(/^\d+$/);
  return !failure;
}

describe('power loss', () => {
  const fault = (options: string) => `{ fault: disk, host: m1, ${options} }`;
  const [later, healed] = ['{ wait: 1m }', '{ heal: all }, { wait: 1m }'];

  test.each([
    ['are 36 s old', '{ wait: 36s }', true],
    ['are 34 s old', '{ wait: 34s }', false],
    ['wait for a hung disk', `${fault('is: hung')}, ${later}`, false],
    ['wait for their own hung disk', `${fault('is: hung, dir: /d')}, ${later}`, false],
    ['are not on the hung disk', `${fault('is: hung, dir: /e')}, ${later}`, true],
    ['were old when the disk hung', `${later}, ${fault('is: hung')}`, true],
    ['have waited for a hung disk', `${fault('is: hung')}, ${later}, ${healed}`, true],
    ['were due while the disk failed', `${fault('is: failing')}, ${later}, ${healed}`, false],
    ['were due after the disk failed', `${fault('is: failing')}, { wait: 9s }, ${healed}`, true],
  ])('a power loss keeps or drops writes that %s', async (_title, steps, isKept) => {
    expect(await keepsAll(`${WRITE}, ${steps}, ${cut()}`)).toBe(isKept);
  });

  test("a power loss follows the cluster's write-back setting", async () => {
    expect(await keepsAll(`${WRITE}, { wait: 1h }, ${cut()}`, 'write-back: never')).toBe(false);
    expect(await keepsAll(`${WRITE}, { wait: 6s }, ${cut()}`, 'write-back: 5s')).toBe(true);
  });

  test('a power loss does not tear old writes', async () => {
    expect(await keepsAll(`${WRITE}, ${later}, ${cut('torn: true')}`)).toBe(true);
  });

  test('a power loss with `synced` loses nothing', async () => {
    expect(await keepsAll(`${WRITE}, ${cut('synced: true')}`, 'write-back: never')).toBe(true);
  });

  test('a power loss keeps files that a step has saved', async () => {
    const paths = Array.from({ length: FILES }, (_, n) => `/d/${n}`);
    const save = `{ host: m1, write: [${paths}], content: "x\\n" }`;
    const steps = `{ host: m1, run: mkdir /d }, ${save}, ${cut()}`;
    expect(await keepsAll(steps, 'write-back: never')).toBe(true);
  });

  test('a power loss also drops old data in a saved finding that does not set write-back', async () => {
    const head = '# Found by `quorate explore`, in storm 3.\n';
    const steps = `${WRITE}, ${later}, ${cut()}`;
    expect(await keepsAll(steps, '', head)).toBe(false);
    expect(await keepsAll(steps, 'write-back: 35s', head)).toBe(true);
  });
});

test.each(['>>', '>'])('`synced` sees the write-back of `echo %s` as it happens', async (to) => {
  const steps = `{ host: m1, run: "echo old > /f; sync; echo new ${to} /f" },
    { expect: { file: /f, host: m1, synced: true, contains: new }, within: 34s..36s }`;
  expect((await resultOf(steps)).failure).toBeUndefined();
  expect((await resultOf(steps, 'write-back: never')).failure).toMatchObject({ step: '2' });
});

test.each(['seq 1 9999', 'cat /etc/hosts'])('`%s > FILE` fails on a full disk', async (line) => {
  const error = `${line.split(' ')[0]}: write error: No space left on device`;
  const { failure } = await resultOf(`{ fault: disk, host: m1, is: full },
    { host: m1, run: "${line} > /f", exit: 1, expect: { stderr: "${error}" } },
    { host: m1, run: "ls /missing 2> /f", exit: 2 }`);
  expect(failure).toBeUndefined();
});
