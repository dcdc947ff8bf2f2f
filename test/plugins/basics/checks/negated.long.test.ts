/** A check that forbids something shows the match that broke it. */

import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';

async function failureOf(cluster: string, ...steps: string[]) {
  const { result } = await play(`cluster: ${cluster}\ntimeline: [${steps}]`, {
    executor: 'inline',
  });
  return result.failure!;
}

test.each([
  ['not: { contains: "17" }', '17'],
  ['not: { contains: "17\\n18" }', '17\n18'],
  ['not: { matches: "^1[78]" }', '17'],
  ['lines: { some: "3", none: "17" }', '17'],
  ['contains: "3", not: { contains: "17" }', '17'],
])('`%s` quotes the forbidden lines of an output or a file', async (matcher, lines) => {
  const ofOutput = await failureOf(
    '{ hosts: [a] }',
    `{ host: a, run: seq 40, expect: { ${matcher} } }`,
  );
  expect(ofOutput.matched).toBe(`the output (40 lines) contains: ${lines}`);
  const ofFile = await failureOf(
    '{ hosts: [a] }',
    '{ host: a, run: seq 40 > /tmp/f }',
    `{ expect: { file: /tmp/f, host: a, is: { ${matcher} } } }`,
  );
  expect(ofFile.actual).toContain(`/tmp/f on a contains: ${lines} (expected`);
});

test('`not` shows only what has matched', async () => {
  const checks = [
    '{ log: QuorumPeerMain, any-host: [m1, m2, m3], contains: "- LEADING" }',
    '{ role: QuorumPeerMain, any-host: [m1, m2, m3], is: leader }',
    '{ znode: /zookeeper, numChildren: at least 1, children: [config, quota], owner: "0x0" }',
    '{ event: process/started, program: { contains: slee }, since: before }',
    '{ cluster: led }',
  ];
  const { actual } = await failureOf(
    'quorate/zookeeper',
    '{ wait: 1s, as: before }',
    '{ host: c1, run: sleep 1 }',
    `{ expect: { not: [${checks}] } }`,
  );
  expect(actual).toMatch(
    /^the log of QuorumPeerMain on (m\d) contains: .* - LEADING\W+QuorumPeerMain on \1 is leader\W+zookeeper/,
  );
  expect(actual).toContain('numChildren 2, children [config, quota], owner 0x0');
  expect(actual).toContain('(program: sleep)');
  expect(actual).toMatch(/the cluster is led; QuorumPeerMain leads on m\d/);
});
