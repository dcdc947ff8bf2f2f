/** `quorate explore` on a user's own service, whose bug needs faults that belong together. */

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { explorer } from './support.ts';

const scenario = (
  clock: string,
) => `cluster: ${JSON.stringify(resolve(`test/fixtures/leases/${clock}.yaml`))}
timeline: []
nemesis: { kinds: [partition, clock] }`;

test('a lease by the wall clock is found, shrunk to two faults, and blamed on the former holder', async () => {
  const here = explorer({ 'a.yaml': scenario('wall') });
  const { findings } = await here.explore('a.yaml', '--bail', '--runs', '40');
  expect(findings).toMatchObject([{ cause: 'linearizability', isMinimal: true }]);
  const { faults, history, scenario: saved } = findings[0]!;
  expect(faults).toEqual([expect.stringContaining('partition'), expect.stringContaining('behind')]);
  const [written, stale] = history!.slice(-2).map(({ what }) => what);
  expect([written, stale]).toEqual(
    stale === 'read at m1' ? ['write at m2', 'read at m1'] : ['write at m1', 'read at m2'],
  );
  expect(await here.run('run', saved!.file)).toMatchObject({ code: 1 });
  here.write(saved!.file, saved!.text.replace('wall.yaml', 'monotonic.yaml'));
  expect(await here.run('run', saved!.file)).toMatchObject({ code: 0 });
});

test.each([
  ['logger', '[power-off]', /power-off.*torn: true/],
  ['writer', '[lose-answer]', /lose-answer.*zookeeper\/setData, path: \/number/],
])(
  'the bug of the %s is found with %s, and its careful twin passes',
  async (name, kinds, fault) => {
    const fixture = (file: string) => readFileSync(`test/fixtures/pointer/${file}`, 'utf8');
    const storms = (careful: boolean) => `timeline: []
cluster: { extends: ./cluster.yaml, conf: { pointer.properties: { careful: ${careful} } } }
nemesis: { kinds: ${kinds} }`;
    const here = explorer({
      'a.yaml': storms(false),
      'b.yaml': storms(true),
      'cluster.yaml': fixture(`${name}.yaml`),
      'pointer.js': fixture('pointer.js'),
    });
    const { findings } = await here.explore('a.yaml', '--bail', '--runs', '12');
    expect(findings).toMatchObject([{ isMinimal: true }]);
    expect(findings[0]!.faults[0]).toMatch(fault);
    const saved = findings[0]!.scenario!;
    const replay = () => here.run('run', saved.file, '--executor', 'inline');
    here.write('pointer.js', `// This shifts every line.\n${here.read('pointer.js')}`);
    expect(await replay()).toMatchObject({ code: 3, stdout: expect.stringContaining('threw') });
    here.write(saved.file, saved.text.replace('careful: false', 'careful: true'));
    expect(await replay()).toMatchObject({
      code: 0,
      stdout: expect.not.stringContaining('no effect'),
    });
    expect(await here.explore('b.yaml', '--runs', '12')).toMatchObject({ code: 0, findings: [] });
  },
);

test('chains are the same with one job and with three', async () => {
  const file = JSON.stringify(resolve('test/fixtures/relay/cluster.yaml'));
  const here = explorer({ 'a.yaml': `{ cluster: ${file}, timeline: [] }` });
  const withJobs = async (jobs: string) => {
    const { findings, coverage } = await here.explore('a.yaml', '--runs', '24', '-j', jobs);
    return { findings, coverage };
  };
  const alone = await withJobs('1');
  expect(alone.coverage.points!.Sender!['rpc/ping (relay.js:57)']!.hit).toBeGreaterThan(0);
  expect(await withJobs('3')).toEqual(alone);
});
