/** `quorate assess` on clusters that are quick to play: ZooKeeper, and a role of the user's. */

import { resolve } from 'node:path';
import { parseXml } from '@rgrove/parse-xml';
import { applyPatch } from 'diff';
import { describe, expect, test } from 'vitest';
import { project, zooCfg } from './project.ts';

const desks = (hosts: string) => ({
  'cluster.yaml': `# our desks\nplugins: ['${resolve('test/fixtures/plugins/desk.ts')}']\nhosts: { ${hosts} }\n`,
});

describe("a user's own role", () => {
  test('is assessed by its workload, and its fix is tested, saved and written as a patch', async () => {
    const here = project(desks('d1: { roles: Desk }, d2: { roles: Desk }'));
    const { code, rows, changes } = await here.assess(
      'cluster.yaml',
      '--patch',
      'cure.diff',
      '--out',
      'rows',
    );
    expect(code).toBe(1);
    expect(
      Object.fromEntries(rows.map(({ name, holds, after }) => [name, [holds, after?.holds]])),
    ).toEqual({
      'd1 loses power': [false, true],
      'd1 is cut off': [false, true],
      'one Desk pauses': [false, true],
      'one Desk is killed': [true, true],
      'the disk of d1 is full': [true, true],
    });
    expect(rows.map(({ holds }) => holds)).toEqual([false, false, false, true, true]);
    const lost = rows.find(({ name }) => name === 'd1 loses power')!;
    expect(lost.alike).toEqual(['d2']);
    expect(lost.cells[0]?.outage?.spent).toMatchObject([{ key: 'patience', ms: 120_000 }]);
    expect(changes).toMatchObject([{ set: [{ key: 'patience', before: '120s', value: '5s' }] }]);

    expect(await here.run('run', 'rows/d1-loses-power.yaml')).toMatchObject({ code: 1 });
    expect(await here.run('run', 'rows/changed/d1-loses-power.yaml')).toMatchObject({ code: 0 });

    here.write(
      'cluster.yaml',
      applyPatch(here.read('cluster.yaml'), here.read('cure.diff')) as string,
    );
    expect(here.read('cluster.yaml')).toContain('# our desks');
    expect(await here.assess('cluster.yaml', '--only', 'power')).toMatchObject({
      code: 0,
      changes: [],
    });
  });

  test('has its causes on stderr before the search for changes', async () => {
    const here = project(desks('d1: { roles: Desk }, d2: { roles: Desk }'));
    const { stderr } = await here.run('assess', 'cluster.yaml', '--only', 'pauses', '-j', '1');
    expect(stderr).toMatch(/Causes.*When +one Desk pauses\n.*tested: Change `patience`.*Desks ✓/s);
  });

  test('without a workload must at least take over in time', async () => {
    const here = project({});
    const words = [resolve('clusters/custom-role/cluster.yaml'), '--only', 'Scheduler is killed'];
    const { rows } = await here.assess(...words, '--limit', '2s');
    expect(rows[0]?.problems).toEqual([
      expect.stringContaining('another Scheduler takes over: the check failed to become true'),
    ]);
  });

  test('that runs once is a single point of failure, which no key fixes', async () => {
    const here = project(desks('d1: { roles: Desk }, c1: {}'));
    const { rows, changes } = await here.assess('cluster.yaml', '--only', 'killed', '--wait', '2m');
    expect(rows).toMatchObject([
      {
        singlePoints: ['d1 has the only Desk, without which the service stops. Add a second Desk.'],
        cells: [{ needsOperator: true, lost: {} }],
      },
    ]);
    expect(changes).toEqual([]);
    expect(here.files()).toEqual(['cluster.yaml']);
  });
});

describe('an ensemble', () => {
  const ENSEMBLE = {
    'etc/zoo.cfg': zooCfg(
      ['ash', 'elm', 'oak'],
      'syncLimit=5\ntcpKeepAlive=true\naudit.enable=true',
    ),
  };

  test('loses its first host while it leads, and the limit decides', async () => {
    const here = project(ENSEMBLE);
    const { code, rows, ignoredKeys } = await here.assess(
      'etc',
      '--only',
      'power',
      '--out',
      'rows',
    );
    expect({ code, rows }).toMatchObject({
      // UNKNOWN, since `tcpKeepAlive` is not simulated.
      code: 1,
      rows: [{ name: 'ash loses power', alike: ['elm', 'oak'], notes: [] }],
    });
    expect(ignoredKeys).toEqual({
      ofRecovery: [{ key: 'tcpKeepAlive', file: 'etc/zoo.cfg', line: 4 }],
      harmless: 1,
    });
    const { stdout } = await here.run(
      'run',
      'rows/ash-loses-power-while-it-leads.yaml',
      '--no-strict',
    );
    expect(stdout).toContain('ash served as the leader of ZooKeeper');
    expect(await here.assess('etc', '--only', 'power', '--limit', '5s')).toMatchObject({ code: 1 });
  });

  test('is reported for a terminal, a CI server and a pull request', async () => {
    const here = project({ 'a<b>|c/zoo.cfg': zooCfg(['ash', 'elm']) });
    const reporters = ['pretty', 'junit=out.xml', 'markdown=out.md'].flatMap((one) => [
      '--reporter',
      one,
    ]);
    const { code, stdout } = await here.run(
      'assess',
      'a<b>|c',
      '--only',
      'killed',
      '--wait',
      '2m',
      ...reporters,
    );
    expect(code).toBe(1);
    await expect(stdout).toMatchFileSnapshot('../../golden/cli/assess.txt');
    const withoutChecksum = here.read('out.md').replace(/\n<!-- .* -->\n$/, '');
    await expect(withoutChecksum).toMatchFileSnapshot('../../golden/cli/assess.md');
    expect(parseXml(here.read('out.xml')).root?.attributes).toMatchObject({
      tests: '2',
      failures: '1',
    });
  });

  test.each([
    [['nowhere'], 'nowhere'],
    [['bad.yaml'], 'bad.yaml:1:1'],
    [['idle.yaml'], 'no host of idle.yaml runs a daemon'],
    [['etc', '--limit', '90'], '90'],
    [['etc', '--reporter', 'markdwn'], 'did you mean `markdown`'],
    [['etc', '--only', 'explodes'], '`ash loses power`'],
    [['etc', '--out', 'etc'], 'etc contains files that Quorate did not write'],
  ])('refuses %j', async (words, said) => {
    const here = project({
      ...ENSEMBLE,
      'bad.yaml': 'plugin: [zookeeper]\nhosts: [m1]\n',
      'idle.yaml': 'plugins: [linux]\nhosts: [m1]\n',
    });
    const { code, stderr } = await here.run('assess', ...words);
    expect({ code, stderr }).toEqual({ code: 2, stderr: expect.stringContaining(said) });
  });
});
