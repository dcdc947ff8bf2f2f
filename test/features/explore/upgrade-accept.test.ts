/** The names that earlier releases gave to findings. */

import { expect, test } from 'vitest';
import { createMessage, render } from '../../../core/base/errors/message.ts';
import { blankFailure } from '../../../core/scenario/blank.ts';
import { syntheticSpan } from '../../../core/scenario/load/plain.ts';
import { FindingCollector } from '../../../features/explore/finding/findings.ts';
import { upgradeAcceptedName } from '../../../features/explore/finding/upgrade-accept.ts';
import type { Trial } from '../../../features/explore/trial.ts';
import type { Phase } from '../../../features/trials/facts.ts';
import { classifyFailure } from '../../../features/trials/symptom.ts';
import { result } from '../trials/scripted.ts';

function failedTrial(fields: object, phase?: Phase): Trial {
  const failure = {
    ...blankFailure({ kind: 'expectation', by: '', message: '', at: syntheticSpan('') }),
    ...fields,
  };
  const run = result({ passed: false, failure, steps: [{ path: '1', passed: false }] } as never);
  const storm = { kind: 'base' as const, subject: 0, seed: 1, keys: [], actions: [] };
  return {
    storm,
    result: run,
    coverage: undefined,
    harms: [],
    phase,
    symptom: classifyFailure(run, phase),
  };
}

test('`accept` takes the name that 0.1.5 gave a finding', async () => {
  const trial = failedTrial(
    render({ message: createMessage('no-runs', { 1: 'Desk' }, 'reworded') }),
  );
  const accept = [
    { cause: 'no-store-runs', because: 'another' },
    { cause: 'no-desk-runs', because: 'known' },
  ];
  const trials = { subjects: [{ nemesis: { accept } }], runner: { directory: '' } };
  const findings = new FindingCollector(trials as never, {
    onFailure() {},
    saveFile: String,
    removeFile() {},
  });
  // An exact symptom needs no shrinking.
  const symptom = { ...trial.symptom!, isExact: true };
  await findings.add({ trial: { ...trial, symptom }, cause: undefined }, 1);
  expect(findings.all).toMatchObject([{ cause: 'no-desk-is-running', accepted: 'known' }]);
});

test.each([
  ['stall-after-kill', '-during-kill', false, 'stall-during-kill'],
  ['stall-after-kill', '-during-kill', true, 'stall-after-kill'],
  ['stall-during-kill', '-after-kill', false, 'stall-during-kill'],
  ['stall-after-pause', '-during-kill', false, 'stall-after-pause'],
])(
  'for the entry %s and a finding with %s (real: %s), the name is %s',
  (entry, suffix, isReal, name) => {
    const symptom = { name: 'stall', title: '', detail: '', isExact: false };
    expect(upgradeAcceptedName(entry, symptom, suffix, isReal)).toBe(name);
  },
);
