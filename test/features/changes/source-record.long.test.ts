/** A report shows the risky edits of the user's files, and nothing in it depends on a secret. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { listObjections, listObjectionsToReport } from '../../../features/changes/gate.ts';
import { recordSources } from '../../../features/changes/source-record.ts';
import { TrialRunner } from '../../../features/trials/runner.ts';
import { HA, HA_CORE, zooCfg } from '../assess/project.ts';
import { compose, IN_THIS_THREAD, planned, statefulSet } from '../rehearse/planned.ts';

type Files = Parameters<typeof planned>[0];

/** `«a|b»` is `a` in OLD and `b` in NEW. */
async function compared(files: Files) {
  const side = (pick: string) => JSON.parse(JSON.stringify(files).replace(/«(.*?)\|(.*?)»/g, pick));
  const { here, context, changes } = await planned(side('$1'), side('$2'));
  const { subject, roles } = context;
  const runner = new TrialRunner(IN_THIS_THREAD, '', join(here.folder, 'out'));
  const rest = { hosts: [], software: {}, unmodelledKeys: [] };
  const old = { ...rest, sources: await recordSources(subject.old, runner) };
  const next = { ...rest, sources: await recordSources(subject.next!, runner) };
  const sourceChanges = { ...subject.sourceChanges, values: [] };
  const alone = { ...subject, old: subject.next!, sourceChanges };
  const [ofFiles, ofReport] = [
    listObjections(changes(), subject, []),
    listObjectionsToReport(old, next, [], alone, roles),
  ].map((all) => [...new Set(all.flatMap(({ name, weight }) => (weight === 'note' ? [] : name)))]);
  return { old, next, ofFiles, ofReport };
}

const ZOO_CFG = zooCfg(['z1', 'z2', 'z3']);
const script = (text: string) => ({ 'zoo.cfg': ZOO_CFG, 'java.env': `${text}\n` });
const policy = (text: string) => compose([], `deploy: { restart_policy: { ${text} } }`);
const command = (words: string) => compose([], `command: [zkServer.sh, start-foreground${words}]`);
const services = (...lines: string[]) => ({
  'compose.yaml': compose([], 'LINE')['compose.yaml']!.replace(/LINE/g, () => lines.shift() ?? ''),
});

test.each<[string, Files]>([
  ['restart', services('restart: always', '«restart: always|»', '«restart: always|»')],
  ['volumes', services('volumes: [«a|b»:/data]', 'volumes: [«b|a»:/data]')],
  ['java.env', script('rm -rf «/tmp/x|/data/version-2»')],
  ['ZOOCFGDIR', script('export ZOOCFGDIR=«/conf|/wrong»')],
  ['JAVA_HOME', script('export JAVA_HOME=«/opt/java|»')],
  ['PATH', script('export PATH=/opt/bin«:$PATH|»')],
  ['HADOOP_CONF_DIR', compose(['HADOOP_CONF_DIR=«/conf|/wrong»'])],
  ['condition', policy('condition: «any|none»')],
  ['max_attempts', policy('condition: on-failure«|, max_attempts: 1»')],
  ['--bogus', command('«|, --bogus=1»')],
])('`%s` is a risk with the files and with their report', async (name, files) => {
  const { ofFiles, ofReport } = await compared(files);
  expect({ ofFiles, ofReport }).toEqual({ ofFiles: [name], ofReport: [name] });
});

test.each<[string, Files]>([
  ['a longer PATH', script('export ZOOCFGDIR=/conf PATH=«|/opt/bin:»$PATH\nrm -f /tmp/x')],
  ['a flag that sets a key', statefulSet({ flags: '--sync_limit=«5|8»' })],
])('%s is no risk', async (_, files) => {
  expect(await compared(files)).toMatchObject({ ofFiles: [], ofReport: [] });
});

test('a stronger restart policy is no risk with the files', async () => {
  expect((await compared(policy('condition: «none|any»'))).ofFiles).toEqual([]);
});

test('a renamed service is no risk with a report', async () => {
  const app = '  «shop|store»: { image: shop, restart: always }\n';
  const files = { 'compose.yaml': compose([])['compose.yaml'] + app };
  expect((await compared(files)).ofReport).toEqual([]);
});

test('unchanged containers get only a note against a report without sources', async () => {
  const { context } = await planned(compose(['JVMFLAGS=-Xmx2g']));
  const cluster = { hosts: [], software: {}, unmodelledKeys: [] };
  const added = { file: 'zookeeper-env.sh', before: undefined, after: 'JVMFLAGS=-Xmx2g' };
  const objections = listObjectionsToReport(
    { ...cluster, sources: undefined },
    { ...cluster, sources: { launches: [], checksums: {} } },
    [added],
    context.subject,
    context.roles,
  );
  expect(objections).toMatchObject([{ name: 'report', weight: 'note' }]);
});

const SECRET = '«hunter|lemon»';

test.each<[string, Files]>([
  ['a command', command(`, --password, ${SECRET}, --pin=«12|34», ${SECRET}`)],
  ['a split command', compose([], `entrypoint: [zkServer.sh, --token]\n    command: [${SECRET}]`)],
  ['a script', script(`TOKEN=${SECRET}\nlogin $TOKEN`)],
])('a secret in %s leaves no trace in the record', async (_, files) => {
  const { old, next } = await compared(files);
  expect(next).toEqual(old);
});

test.each([
  ['«integrity|privacy»', ['hadoop.rpc.protection']],
  [`ask --token ${SECRET}`, []],
])('an unread key with the value `%s` gives the risks %j', async (value, names) => {
  const files = { ...HA, 'etc/core-site.xml': { ...HA_CORE, 'hadoop.rpc.protection': value } };
  expect((await compared(files)).ofReport).toEqual(names);
});
