/** A check that was true all along proves no recovery, wherever its steps are written. It may prove a survival. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';
import { scratchDirectory } from '../../../support/scratch.ts';
import { LINUX } from '../../../support/verdicts.ts';

const CODE = 'check/held-before-fault';
const FAULT = '{ fault: power-off, host: m1, for: 2s }';
const COMMAND = '{ host: m3, run: uname }';

/** `except` says that its author expects the fault to change something. */
const recovery = (host: string, more = '') =>
  `{ expect: { count: sshd, except: ${host === 'm1' ? 'm2' : 'm1'}, is: 2 }, within: 1m${more} }`;
const VACUOUS = recovery('m2');

const folder = scratchDirectory();
writeFileSync(join(folder, 'fault.yaml'), `steps: [${FAULT}]\n`);
for (const host of ['m1', 'm2'])
  writeFileSync(join(folder, `${host}.yaml`), `steps: [${recovery(host)}]\n`);

async function notesOf(steps: string) {
  const text = `timeline: [{ wait: 1s }, ${steps}]\n`;
  const run = await play(text, { cluster: LINUX, folder, strict: true });
  const codes = run.result.vacuous.flatMap(({ code }) => code ?? []);
  expect(run.verdict).toBe(codes.length > 0 ? 'unknown' : 'pass');
  return codes;
}

test.each<[string, (host: string) => string]>([
  ['in one list', (host) => `${FAULT}, ${recovery(host)}`],
  ['in a group', (host) => `${FAULT}, { steps: [${recovery(host)}] }`],
  ['after a group', (host) => `{ steps: [${FAULT}] }, ${recovery(host)}`],
  ['after a group that waits', (host) => `${FAULT}, { steps: [{ wait: 1ms }] }, ${recovery(host)}`],
  ['in a file', (host) => `${FAULT}, { use: ./${host}.yaml }`],
  ['between files', (host) => `{ use: ./fault.yaml }, { use: ./${host}.yaml }`],
  ['in a loop', (host) => `${FAULT}, { repeat: 1, steps: [${recovery(host)}] }`],
  ['in a branch', (host) => `${FAULT}, { parallel: [${recovery(host)}, { wait: 1s }] }`],
  ['since a group', (host) => `{ steps: [${FAULT}], as: hit }, ${recovery(host, ', since: hit')}`],
  [
    'since a fault that a command has followed',
    (host) => `{ steps: [${FAULT}], as: hit }, ${COMMAND}, ${recovery(host, ', since: hit')}`,
  ],
])('a check %s gets a note only if the fault leaves it true', async (_, stepsFor) => {
  expect(await notesOf(stepsFor('m2'))).toEqual([CODE]);
  expect(await notesOf(stepsFor('m1'))).toEqual([]);
});

test.each([
  ['waits for a command', `${FAULT}, ${COMMAND}, ${VACUOUS}`],
  ['follows no fault', `{ steps: [${COMMAND}], as: hit }, ${recovery('m2', ', since: hit')}`],
  ['must last', `${FAULT}, ${recovery('m2', ', for: 1s')}`],
  ['claims a survival', `${FAULT}, { expect: { process: sshd, host: m2 }, within: 1m }`],
  ['needs no time', `${FAULT}, { expect: { process: sshd, host: m2 } }`],
  [
    'is proved by one round of its loop',
    `{ each: { h: [m1, m2] }, steps: [{ fault: power-off, host: h, for: 2s }, ${VACUOUS}] }`,
  ],
])('a check that %s gets no note', async (_, steps) => {
  expect(await notesOf(steps)).toEqual([]);
});

/** A loop that has a round for every host, of which only the second runs. */
const oneRound = (steps: string) => `{ let: { one: m2 } }, { each: { h: one }, steps: [${steps}] }`;

test.each([
  `${FAULT}, ${oneRound(`${VACUOUS}, ${COMMAND}`)}`,
  `${oneRound(`${FAULT}, { wait: 1ms }`)}, ${VACUOUS}`,
])('loop rounds that do not run do not hide a vacuous check: %s', async (steps) => {
  expect(await notesOf(steps)).toEqual([CODE]);
});

test('a vacuous check keeps its note in `eventually`', async () => {
  const text = `timeline: [{ wait: 1s }, ${FAULT}]\neventually: { steps: [${VACUOUS}] }\n`;
  expect((await play(text, { cluster: LINUX, strict: true })).failure?.by).toBe(CODE);
});

test('the check can waive the note', async () => {
  const waiver = `without: { warning: ${CODE}, because: it is a test }`;
  expect(await notesOf(`${FAULT}, ${VACUOUS.replace('is: 2', `is: 2, ${waiver}`)}`)).toEqual([]);
});
