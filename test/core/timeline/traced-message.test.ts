/** Recordings store the trace hash, so rewording a failure must not change it. These hashes are from 0.1.4. */

import { expect, test } from 'vitest';
import { play } from '../../../features/test-api/index.ts';

test.each([
  ['timeline: [{ expect: { file: /f, host: a, exists: true } }]', 'eccd2ea3e4f2'],
  ['timeline: [{ expect: { file: /f, host: a, exists: true }, within: 1500ms }]', '34fbaa39ed30'],
  [
    'timeline: [{ host: a, run: "(sleep 1; touch /f) &" }, { expect: { not: { file: /f, host: a, exists: true } }, for: 5s }]',
    '4aab3ec5ac38',
  ],
  ['timeline: [{ host: a, run: "false" }]', '534c4f05f7bd'],
  ['timeline: [{ host: a, run: echo a, expect: b }]', 'e54f12fcb08d'],
  ['timeline: [{ host: a, run: sleep 2, expect: { took: at most 1s } }]', '843b4052ad6d'],
  [
    'timeline: [{ host: a, run: touch /f }], never: { file: /f, host: a, exists: true }',
    '6242cbe124ac',
  ],
  [
    'timeline: [{ host: a, run: touch /f }], always: { not: { file: /f, host: a, exists: true } }',
    'eea0e06828b9',
  ],
])('the failure of `%s` keeps its trace hash', async (rest, hash) => {
  const { result } = await play(`{ cluster: { hosts: [a] }, ${rest} }\n`, { executor: 'inline' });
  expect(result.passed).toBe(false);
  expect(result.traceHash.slice(0, hash.length)).toBe(hash);
});
