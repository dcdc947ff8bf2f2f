/** The judge of changes: images and start commands of containers, and the layout of scripts. */

import { expect, test } from 'vitest';
import { listObjections } from '../../../features/changes/gate.ts';
import { zooCfg } from '../assess/project.ts';
import { compose, planned } from '../rehearse/planned.ts';

type Files = Record<string, string>;

/** The names of the differences that keep each command from passing. */
async function obstacles(old: Files, from: string, to: string) {
  const next = Object.entries(old).map(([name, text]) => [name, text.replaceAll(from, to)]);
  const { accounts, changes, context } = await planned(old, Object.fromEntries(next));
  const objections = listObjections(changes(), context.subject, []);
  return {
    rehearse: Object.keys(accounts).filter(
      (name) => !['simulated', 'harmless'].includes(accounts[name]!),
    ),
    against: objections.flatMap(({ name, weight }) => (weight === 'note' ? [] : name)),
  };
}

const inBoth = (names: readonly string[]) => ({ rehearse: names, against: names });

test.each([
  ['a client', 'depends_on: [z1]', '', []],
  ['a client by its variables', 'environment: [STORE=z1:2181]', '', []],
  [
    'needed by a daemon',
    'environment: [STORE=z1]',
    'depends_on: { app: { condition: service_started } }',
    ['image'],
  ],
  [
    'known by another name',
    'depends_on: [z1], hostname: kdc.corp',
    'labels: [realm=kdc.corp]',
    ['image'],
  ],
  [
    "on a daemon's volume",
    'depends_on: [z1], volumes: ["./d:/x"]',
    'volumes: ["./d/zk:/data"]',
    ['image'],
  ],
  ['on all its volumes', 'volumes_from: [z1]', '', ['image']],
])('a new tag for a container that is %s', async (_, fields, ofDaemons, names) => {
  const text = `${compose([], ofDaemons)['compose.yaml']}  app: { image: "shop:1", ${fields} }\n`;
  expect(await obstacles({ 'compose.yaml': text }, 'shop:1', 'shop:2')).toEqual(inBoth(names));
});

test.each([
  ['image', 'zookeeper:3.8.4', 'zookeeper:3.8.4-jre-17'],
  ['user', 'user: root', 'user: nobody'],
])("another %s for a daemon's container passes neither command", async (name, from, to) => {
  expect(await obstacles(compose([], 'user: root'), from, to)).toEqual(inBoth([name]));
});

test('another image passes neither command in the first format of Compose', async () => {
  const old = { 'docker-compose.yml': 'z1:\n  image: zookeeper:3.8.4\n' };
  expect(await obstacles(old, '3.8.4', '3.8.4-jre-17')).toEqual(inBoth(['image']));
});

const SCRIPT = `echo "Startng"
FOLDER=/data
{
  echo "dataDir=$FOLDER"
  echo 'clientPort=2181'
  echo 'tickTime=2000'
} > /conf/zoo.cfg &&
echo 'JVMFLAGS="-Xmx2g"' > /conf/java.env
if true; then echo block; fi > /conf/other
{ echo piped; } | cat > /conf/other
say() { echo called; }
if [ -d /nowhere ]; then echo 'syncLimit=5' >> /conf/zoo.cfg; fi
zkServer.sh start-foreground`;

test.each([
  ['Startng', 'Starting', []],
  ['tickTime=2000', 'tickTime=3000', []],
  ["2000'", "2000'\\n echo 'initLimit=15'", []],
  ['-Xmx2g', '-Xmx3g', []],
  ['-Xmx2g', '-Xmx64m', ['-Xmx']],
  ["2000'", "2000'\\n echo 'forceSync=no'", ['forceSync']],
  ['Startng', '`rm -rf /data/version-2`', ['command']],
  ['block', 'other', ['command']],
  ['piped', 'other', ['command']],
  ['called', 'other', ['command']],
  ['syncLimit=5', 'syncLimit=1', ['command']],
])('in a start script, `%s` becomes `%s`', async (from, to, names) => {
  const z1 = { image: 'zookeeper:3.8.4', command: ['bash', '-c', SCRIPT] };
  const old = { 'compose.yaml': `services: ${JSON.stringify({ z1 })}` };
  expect(await obstacles(old, from, to)).toEqual(inBoth(names));
});

test.each([
  ['JVMFLAGS=-Xmx8g\n# That was the heap.', []],
  ['# JVMFLAGS=-Xmx8g', ['-Xmx']],
])('a comment in a script: %j', async (to, names) => {
  const old = { 'zoo.cfg': zooCfg(['z1', 'z2', 'z3']), 'java.env': 'JVMFLAGS=-Xmx8g\n' };
  expect(await obstacles(old, 'JVMFLAGS=-Xmx8g', to)).toEqual(inBoth(names));
});
