/** What the simulation or the files leave open keeps `assess` and `rehearse` from passing, until the user accepts it. */

import { expect, test } from 'vitest';
import { project, zooCfg } from './project.ts';

const HOSTS = ['ash', 'elm', 'oak'];
const SASL = 'syncLimit=5\nquorum.auth.enableSasl=true';
const WAIVER = 'without: { warning: check/ignored-property, because: staging has it }\n';
const ONE_ROW = ['--only', 'killed', '--no-advice'];

test('an ignored property is UNKNOWN in `assess` and in its rows, unless it is waived', async () => {
  const { assess, run, write, files } = project({ 'conf/zoo.cfg': zooCfg(HOSTS, SASL) });
  expect(await assess('conf', ...ONE_ROW)).toMatchObject({
    code: 1,
    rows: [{ holds: true }],
    doubts: [{ code: 'check/ignored-property', text: expect.stringContaining('enableSasl') }],
  });

  write('cluster.yaml', `source: ./conf\n${WAIVER}`);
  const waived = await run('assess', 'cluster.yaml', ...ONE_ROW, '-j', '1', '--out', 'rows');
  expect(waived).toMatchObject({ code: 0, stdout: expect.stringMatching(/PASS.*1\s+waived/s) });

  const row = files().find((file) => /^rows\/.*killed.*\.yaml$/.test(file))!;
  expect((await run('run', row)).stdout).toMatch(/PASS, 1 waived/);
});

test('a property that has its default is no doubt', async () => {
  const { assess } = project({ 'conf/zoo.cfg': zooCfg(HOSTS, 'syncLimit=5\ntcpKeepAlive=false') });
  expect(await assess('conf', ...ONE_ROW)).toMatchObject({ code: 0 });
});

test('`rehearse` is UNKNOWN with an ignored property', async () => {
  const { run } = project({ 'conf/zoo.cfg': zooCfg(HOSTS, SASL) });
  const { code, stdout } = await run('rehearse', 'conf', '-j', '1');
  expect(stdout).toMatch(/enableSasl.*UNKNOWN/s);
  expect(code).toBe(1);
});

test('a replacement is unknown if the files do not show that the volume holds the data', async () => {
  const services = HOSTS.map(
    (host) =>
      `  ${host}: { image: zookeeper:3.9, volumes: ['./zoo.cfg:/conf/zoo.cfg', '${host}:/srv/zk/version-2/old'] }\n`,
  );
  const { assess, write } = project({
    'app/compose.yaml': `services:\n${services.join('')}`,
    'app/zoo.cfg': zooCfg(HOSTS),
  });
  const flags = ['--only', '/replaced/', '--no-advice'];
  const open = await assess('app', ...flags);
  expect(open.code).toBe(1);
  expect(open.rows[0]!.cells[0]!.unknown).toContain('whether a volume holds');

  const ids = open.assumed!.map(({ id }) => id).filter((id) => id.startsWith('unknown-volume'));
  write('cluster.yaml', `source: ./app\nsettled: ${JSON.stringify(ids)}\n`);
  expect(await assess('cluster.yaml', ...flags)).toMatchObject({ code: 0 });
});
