import { expect, test } from 'vitest';
import { english } from '../../../core/base/errors/message.ts';
import {
  chartTitle,
  entryTitle,
  stepTitle,
  translatableTitle,
  withStoredSubject,
} from '../../../core/scenario/step-title.ts';
import { SecretMask } from '../../../report/redaction/secret-mask.ts';
import { play } from '../../support/play.ts';

const FILE_EXISTS = { file: '/f', host: 'a', exists: true };
const { steps } = (
  await play({
    cluster: { hosts: ['a', 'b'] },
    start: 'bare',
    timeline: [
      { host: 'a', run: 'touch /f' },
      { fault: 'power-off', host: 'b' },
      { parallel: [{ wait: '1s' }, { wait: '2s' }] },
      { repeat: 1, steps: [{ expect: FILE_EXISTS }] },
    ],
    eventually: [{ host: 'a', run: 'ls /f' }],
  })
).expectPassed().result;

test('a step has a subject if its title starts with its verb', () => {
  expect(Object.fromEntries(steps.map(({ title, subject }) => [title, subject]))).toStrictEqual({
    'run: touch /f': 'touch /f',
    'fault: power-off, host: b': 'power-off, host: b',
    'wait: 1s': '1s',
    'wait: 2s': '2s',
    parallel: '',
    'expect: file: /f, host: a, exists: true': 'file: /f, host: a, exists: true',
    '1 of 1': undefined,
    'steps, repeat: 1': 'repeat: 1',
    'eventually: run: ls /f': undefined,
  });
  for (const step of steps) expect(english(translatableTitle(step))).toBe(step.title);
});

test('a stored step without a subject gets the one that it would have today', () => {
  expect(steps.map(({ subject: _, ...stored }) => withStoredSubject(stored))).toEqual(steps);
});

test('a chart omits the verb of a command, and `explain` the keyword of a final check', () => {
  expect(steps.slice(0, 2).map(chartTitle).map(english)).toEqual(['touch /f', steps[1]!.title]);
  expect([steps[0]!, steps.at(-1)!].map(entryTitle)).toEqual(['run: touch /f', 'run: ls /f']);
});

test.each(['swordfish', 'Xk29-fjq!7'])('the typed password %s is masked in a subject', (secret) => {
  const mask = new SecretMask(new Map([['app.properties', `db.password=${secret}`]]));
  expect(JSON.stringify(mask.inData(stepTitle('type', secret)))).not.toContain(secret);
});
