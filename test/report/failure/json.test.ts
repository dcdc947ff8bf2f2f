/** What programs select in a failure's JSON. */

import { expect, test } from 'vitest';
import { toJsonReport } from '../../../report/failure/json.ts';
import { failureReport } from '../../../report/failure/model/report.ts';
import { play } from '../../support/play.ts';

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

test('the report has the sections of the screen, as English text', () => {
  const report = toJsonReport(failureReport({ ...failure, hint: 'Heal it.' }, result));

  expect(report.expected).toMatchObject([{ kind: 'expected' }]);
  expect(report.next.map(({ text }) => text)).toContain('Heal it.');
  expect(report.commands).toEqual([]);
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
