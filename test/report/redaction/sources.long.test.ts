/** Pages and findings lack every value that the simulation does not read, and their scenarios still run. */

import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { redactSources } from '../../../report/redaction/sources.ts';
import { MARKER, markedValue, plantedIn } from '../../features/assess/planted.ts';
import { project } from '../../features/assess/project.ts';
import { embeddedIn } from '../../support/web-page.ts';

const values = fc.array(markedValue, { minLength: 7, maxLength: 7 });
const linesWithMarker = (text: string) =>
  text.split(/\n|\\n/).filter((line) => line.includes(MARKER));

/** One cluster with its configuration in a folder, in an included file, in a cluster file and in the scenario. */
function plantedProject(planted: readonly string[], timeline: readonly object[]) {
  const { files } = plantedIn('a folder', planted);
  const [first = '', second = ''] = planted;
  const own = {
    'core-site.xml': { 'site.inline': first },
    'java.env': `# ${second}\nSITE="${first}"\n`,
  };
  const cluster = { extends: './cluster.yaml', conf: own, hosts: { dn: { conf: own } } };
  return project({
    ...files,
    'etc/hdfs-site.xml': files['etc/hdfs-site.xml']!.replace(
      '<configuration>',
      '<configuration><xi:include href="more.xml"/>',
    ),
    'etc/more.xml': files['etc/core-site.xml']!,
    'compose.yaml': stringify({ services: { db: { environment: { LOGIN: first } } } }),
    'cluster.yaml': `# ${first}\nplugins: [hdfs-ha, zookeeper]\nhosts: { nn: { roles: NameNode }, dn: {} } # ${second}\nconf:\n  - ./etc\n  - zoo.cfg: { site.c: "${second}" }\n`,
    'lab.yaml': stringify({ cluster, start: 'running', timeline }),
  });
}

test('redacted files stay valid and keep their line count, whatever characters the values contain', async () => {
  const holds = async (planted: string[]) => {
    const { folder: cwd } = plantedProject(planted, [{ wait: '1s' }]);
    const loaded = await loadScenarios(['.'], { cwd });
    expect(loaded.problems).toEqual([]);
    const { files } = redactSources(loaded, { cwd });
    expect([...files.values()].flatMap(linesWithMarker)).toEqual([]);
    expect(files.get('etc/more.xml')).toContain('billing.customer');
    for (const [name, text] of files)
      expect(text.split('\n'), name).toHaveLength(loaded.sources.get(name)!.split('\n').length);
    expect((await loadScenarios(['lab.yaml'], { cwd, texts: files })).problems).toEqual([]);
  };
  await fc.assert(fc.asyncProperty(values, holds), { seed: 1, numRuns: 15, endOnFailure: true });
});

test('the run, explore and ui pages and saved findings contain no planted marker', async () => {
  const print = 'cd $HADOOP_HOME/etc/hadoop; cat core-site.xml hdfs-site.xml hadoop-env.sh';
  const here = plantedProject((await fc.sample(values, { seed: 2, numRuns: 1 }))[0]!, [
    { host: 'nn', run: print },
    { expect: { role: 'NameNode', host: 'nn', is: 'standby' }, within: '1s' },
  ]);
  const run = await here.run('run', 'lab.yaml', '--reporter', 'html=out/run.html');
  const html = ['--reporter', 'html=out/explore.html'];
  const explore = await here.run(
    'explore',
    'lab.yaml',
    '--no-opening',
    '--runs',
    '1',
    '--out',
    'found',
    ...html,
  );
  const ui = await here.run('ui', '.', '--export', 'out');
  expect([run.code, explore.code, ui.code]).toEqual([1, 1, 0]);
  const findings = here.files().filter((name) => name.startsWith('found/'));
  expect(findings.map(here.read).join()).toContain('site.inline');
  expect(findings.map(here.read).flatMap(linesWithMarker)).toEqual([]);
  for (const name of ['run', 'explore', 'index']) {
    const page = here.read(`out/${name}.html`);
    const embedded = embeddedIn(page);
    const texts = [page.slice(0, page.indexOf('<script')), JSON.stringify(embedded)];
    expect(texts.flatMap(linesWithMarker), name).toEqual([]);
    expect(embedded.isReduced).toBe(true);
  }
  const { files, runs } = embeddedIn(here.read('out/run.html'));
  expect(JSON.stringify(runs)).toContain('billing.customer');
  const replay = await project(files).run('run', 'lab.yaml', '--reporter', 'json');
  const { failure, virtualTimeMs } = runs[0]!.result;
  expect(JSON.parse(replay.stdout).scenarios).toMatchObject([
    { virtualTimeMs, failure: { message: failure!.message } },
  ]);
});

test('steps that print, edit and log in with a file still pass on an exported site', async () => {
  const here = project({
    'zoo.cfg': [
      '# Our lab',
      'dataDir=/srv/zk',
      '#maxClientCnxns=7',
      `#site.old=${MARKER}`,
      'clientPort=2181',
      `site.a=${MARKER}`,
      'server.1=m1:2888:3888\n',
    ].join('\n'),
    'lab.yaml': stringify({
      cluster: {
        hosts: { m1: {} },
        conf: {
          'zoo.cfg': './zoo.cfg',
          'java.env':
            'SERVER_JVMFLAGS=-Dzookeeper.DigestAuthenticationProvider.superDigest=super:D/InIHSb7yEEbrWz8b9l71RjZJU=\n',
        },
      },
      start: 'running',
      timeline: [
        { host: 'm1', run: 'cd $ZOOKEEPER_HOME/conf; sed -i "3s/^#//" zoo.cfg' },
        {
          host: 'm1',
          run: 'head -3 zoo.cfg',
          expect: { stdout: '# Our lab\ndataDir=/srv/zk\nmaxClientCnxns=7\n' },
        },
        { host: 'm1', run: 'zkCli.sh create /a a ip:10.9.9.9:r' },
        {
          host: 'm1',
          run: "printf 'addauth digest super:test\\nget /a\\n' | zkCli.sh 2>&1",
          expect: { stdout: { not: { contains: 'Insufficient' } } },
        },
      ],
    }),
  });
  expect((await here.run('ui', 'lab.yaml', '--export', 'out')).code).toBe(0);
  const { files } = embeddedIn(here.read(join('out', 'index.html')));
  expect(Object.values(files).flatMap(linesWithMarker)).toEqual([]);
  const { code, stdout, stderr } = await project(files).run('run', 'lab.yaml');
  expect(code, stdout + stderr).toBe(0);
});
