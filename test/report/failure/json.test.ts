/** What programs select in a failure's JSON, as they could in 0.1.8. */

import { expect, test } from 'vitest';
import { play } from '../../../features/test-api/index.ts';
import { toJsonReport } from '../../../report/failure/json.ts';
import { failureReport } from '../../../report/failure/model/report.ts';

const { result } = await play(
  {
    cluster: { extends: 'quorate/zookeeper' },
    timeline: [
      { fault: 'partition', between: ['m1', 'rest'] },
      { wait: '20s' },
      { expect: { role: 'QuorumPeerMain', host: 'm1', is: 'follower' } },
    ],
  },
  { executor: 'inline' },
);
const failure = result.failure!;

test('the check, its cause and the advice are essential', () => {
  const report = toJsonReport(failureReport({ ...failure, cure: 'Heal it.' }, result));

  const sections = Object.entries(report)
    .filter(([, facts]) => facts.some(({ priority }) => priority === 'essential'))
    .map(([section]) => section);
  expect(sections).toEqual(['expected', 'saw', 'cause', 'next']);
});

test('a condition that names the missing voters keeps the code and facts of its message', () => {
  const looking = failure.conditions!.find(({ code }) => code === 'zookeeper/looking')!;

  expect(looking.message).toContain('lacks m2, m3');
  expect(looking.facts).toMatchObject({ missing: ['m2', 'm3'] });
  expect(looking.messages!.message).toMatchObject({
    code: 'zookeeper-lacks-quorum',
    facts: { 1: { code: 'zookeeper-looking' } },
  });
});
