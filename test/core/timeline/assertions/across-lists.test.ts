/** A vacuous check gets the same note wherever its steps are written. Across lists, it fails from strict level 2. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { failingLevel } from '../../../../core/rules/levels.ts';
import { play } from '../../../../features/test-api/index.ts';
import { scratchDirectory } from '../../../support/scratch.ts';
import { LINUX } from '../../../support/verdicts.ts';

const FAULT = '{ fault: power-off, host: m1, for: 2s }';
const COMMAND = '{ host: m3, run: uname }';
const check = (host: string, more = '') =>
  `{ expect: { process: sshd, host: ${host} }, within: 1m${more} }`;
const VACUOUS = check('m2');

const folder = scratchDirectory();
writeFileSync(join(folder, 'fault.yaml'), `steps: [${FAULT}]\n`);
for (const host of ['m1', 'm2'])
  writeFileSync(join(folder, `${host}.yaml`), `steps: [${check(host)}]\n`);

async function notesOf(steps: string) {
  const run = await play(`timeline: [{ wait: 1s }, ${steps}]\n`, { cluster: LINUX, folder });
  run.expectPassed();
  return run.result.vacuous.flatMap((note) => (note.code ? [[note.code, failingLevel(note)]] : []));
}

test.each([
  ['in one list', `${FAULT}, ${check('HOST')}`, 1],
  ['in a group', `${FAULT}, { steps: [${check('HOST')}] }`, 2],
  ['after a group', `{ steps: [${FAULT}] }, ${check('HOST')}`, 2],
  ['after a group that waits', `${FAULT}, { steps: [{ wait: 1ms }] }, ${check('HOST')}`, 2],
  ['in a file', `${FAULT}, { use: ./HOST.yaml }`, 2],
  ['between files', '{ use: ./fault.yaml }, { use: ./HOST.yaml }', 2],
  ['in a loop', `${FAULT}, { repeat: 1, steps: [${check('HOST')}] }`, 2],
  ['in a branch', `${FAULT}, { parallel: [${check('HOST')}, { wait: 1s }] }`, 2],
  ['since a group', `{ steps: [${FAULT}], as: hit }, ${check('HOST', ', since: hit')}`, 2],
  [
    'with a name of its round',
    `{ repeat: 1, steps: [{ let: { it: HOST } }, { use: ./fault.yaml }, ${check('it')}] }`,
    2,
  ],
])('a check %s gets a note only if the fault leaves it true', async (_, steps, level) => {
  expect(await notesOf(steps.replace('HOST', 'm2'))).toEqual([['check/held-before-fault', level]]);
  expect(await notesOf(steps.replace('HOST', 'm1'))).toEqual([]);
});

test.each([
  `${FAULT}, { steps: [${COMMAND}] }, ${VACUOUS}`,
  `${FAULT}, ${COMMAND}, { steps: [${VACUOUS}] }`,
  `{ steps: [${COMMAND}], as: hit }, ${check('m2', ', since: hit')}`,
  `${FAULT}, { steps: [${check('m2', ', for: 1s')}] }`,
])(
  'the held-before-fault note is only informational after a command, or with `for`: %s',
  async (steps) => {
    expect(await notesOf(steps)).toEqual([['check/held-before-fault', Number.POSITIVE_INFINITY]]);
  },
);

/** A loop that has a round for every host, of which only the second runs. */
const oneRound = (steps: string) => `{ let: { one: m2 } }, { each: { h: one }, steps: [${steps}] }`;

test.each([
  [`${FAULT}, ${oneRound(`${VACUOUS}, ${COMMAND}`)}`, 'check/held-before-fault'],
  [`${oneRound(`${FAULT}, { wait: 1ms }`)}, ${VACUOUS}`, 'check/held-before-fault'],
  [oneRound(`${FAULT}, { expect: { process: sshd, host: m2 } }`), 'check/too-soon'],
])('loop rounds that do not run do not hide a vacuous check: %s', async (steps, code) => {
  expect(await notesOf(steps)).toEqual([[code, 2]]);
});
