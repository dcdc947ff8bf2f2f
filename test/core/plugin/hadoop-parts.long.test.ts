/** Other plugins can build on the built-in Hadoop ones: on HDFS files, and on the elector. */

import { expect, test } from 'vitest';
import {
  type CommandDefinition,
  definePlugin,
  type RoleDefinition,
  type System,
} from '../../../core/plugin/index.ts';
import { connect } from '../../../core/plugin/zookeeper.ts';
import {
  ActiveStandbyElector,
  Configuration,
  loggerOf,
  parseAcls,
  RpcClient,
} from '../../../plugins/hadoop-common/api.ts';
import { DistributedFileSystem, HDFS_FILES } from '../../../plugins/hdfs-ha/api.ts';
import { play } from '../../support/play.ts';

const CLUSTER = 'clusters/ha-hdfs/cluster.yaml';
const text = (words: string) => new TextEncoder().encode(words);

/** Keeps a log in HDFS as a RegionServer does. */
const keepLog: CommandDefinition = {
  summary: 'Writes a log and reads it back',
  usage: 'keep-log',
  async main(sys) {
    const fs = DistributedFileSystem.of(sys, Configuration.load(sys, ...HDFS_FILES));
    const log = await fs.create('/logs/current');
    await log.write(text('one '));
    await log.hflush();
    const early = await (await fs.open('/logs/current')).read();
    await log.close();
    const more = await fs.append('/logs/current');
    await more.write(text('two'));
    await more.close();
    await fs.rename('/logs/current', '/logs/old');
    const names = (await fs.list('/logs')).map(({ name }) => name);
    const all = await (await fs.open('/logs/old')).read();
    await fs.delete('/logs', true);
    const isGone = (await fs.status('/logs')) === undefined;
    const read = [early, all].map((bytes) => new TextDecoder().decode(bytes));
    sys.print(`${read.join('| ')} | ${names} | ${isGone}`);
  },
};

test('a program in another plugin can store files in HDFS', async () => {
  const files = definePlugin({ name: 'files', summary: 'Files', commands: { keepLog } });
  const run = await play(
    {
      name: 'files',
      cluster: CLUSTER,
      timeline: [{ host: 'm3', run: 'keepLog', expect: 'one | one two | old | true' }],
    },
    { plugins: [files] },
  );
  run.expectPassed();
});

/** Like a ResourceManager: an embedded elector, and a second session for the state store. */
async function manage(sys: System): Promise<void> {
  const conf = Configuration.load(sys);
  const quorum = 'm1:2181,m2:2181,m3:2181';
  sys.state('standby');
  const context = { sys, conf, rpc: new RpcClient(sys, conf), log: loggerOf(sys) };
  const settings = {
    ...{ quorum, sessionTimeoutMs: 10_000, parentZnode: '/election/yarn', maxRetries: 3 },
    ...{ acl: parseAcls('world:anyone:rwcda'), auth: [] },
  };
  const elector = new ActiveStandbyElector(context, settings, {
    becomeActive: async () => sys.state('active'),
    becomeStandby: async () => sys.state('standby'),
    enterNeutralMode: () => undefined,
    notifyFatalError: (message) => sys.fail(1, message),
  });
  await elector.exclusively(async () => {
    await elector.connect();
    await elector.parentZnode.ensure();
  });
  await connect(sys, quorum);
  await elector.exclusively(() => elector.joinElection(text(sys.host.name)));
  await sys.forever();
}

test('a service with an embedded elector and a second session fails over', async () => {
  const Manager: RoleDefinition = {
    summary: 'Manages',
    states: ['standby', 'active'],
    runsOn: ({ name }) => name !== 'm3',
    main: manage,
  };
  const run = await play(
    {
      name: 'election',
      cluster: CLUSTER,
      let: { old: 'active Manager', new: 'standby Manager' },
      timeline: [
        { fault: 'kill', process: 'Manager', host: 'old', as: 'killed' },
        {
          expect: { role: 'Manager', host: 'new', is: 'active' },
          within: '7s..15s',
          since: 'killed',
        },
      ],
    },
    { plugins: [definePlugin({ name: 'managers', summary: 'Managers', roles: { Manager } })] },
  );
  run.expectPassed();
  const won = run.events('hadoop-common/lock-won').filter(({ process }) => process === 'Manager');
  expect(won).toHaveLength(2);
});
