/** The failure screen shows what the operator did: restarts, edits and failed commands. */

import { describe, expect, test } from 'vitest';
import { drawShortFailure } from '../../../../report/failure/short-failure.ts';
import { styleFor } from '../../../../report/text/style.ts';
import { play } from '../../../support/play.ts';
import { sectionOf } from '../../../support/report-parts.ts';

const ONE_SERVER = '{ hosts: { m1: { roles: [QuorumPeerMain] } } }';
const FAIL = 'expect: { file: /absent, host: m1, exists: true }';

async function failedRun(cluster: string, ...steps: string[]) {
  const scenario = `cluster: ${cluster}\ntimeline:\n${steps.map((step) => `  - { ${step} }\n`).join('')}`;
  const run = await play(scenario, { executor: 'inline' });
  const failure = run.expectFailed();
  const options = { style: styleFor(false), columns: 80, readFile: () => scenario };
  const lines = drawShortFailure(run.result, options);
  return { failure, screen: lines.join('\n') };
}

describe('a lost quorum', () => {
  const IS_LED = 'expect: { cluster: led }';

  test('names both restarts of JournalNodes, and starts the chain at the second', async () => {
    const { failure, screen } = await failedRun(
      'quorate/hdfs-ha-tuned\nalways: { cluster: led }',
      'fault: restart, process: DataNode, host: m4',
      'fault: restart, process: JournalNode, host: m2',
      'expect: { cluster: whole }, within: 1m',
      'fault: restart, process: JournalNode, host: m1',
    );
    expect(screen).toMatch(/JournalNode, host: m2.*\n.*JournalNode, host: m1/);
    // The harmless restart is listed, but with no effect and in no other section.
    expect(screen.match(/.*DataNode.*/g)).toEqual([expect.stringMatching(/timeline .*line 4$/)]);
    expect(failure.causes[0]).toMatchObject({ host: 'm1', process: 'JournalNode' });
    expect(failure.faults).toMatchObject([{ place: { line: 4 } }]);
  });

  test('is foreseen by `redundant`, whose chain starts at the restarted JournalNode', async () => {
    const restart = 'fault: restart, process: JournalNode, host: m3';
    const { failure } = await failedRun(
      'quorate/hdfs-ha-tuned',
      restart,
      'expect: { cluster: redundant }, within: 5s',
    );
    expect(failure.causes[0]).toMatchObject({ host: 'm3', process: 'JournalNode' });
    expect(failure.causes.at(-1)?.place?.line).toBe(3);
  });

  test('names the steps that stopped ZooKeeper followers', async () => {
    const { failure, screen } = await failedRun(
      'quorate/zookeeper',
      'host: m3, run: zkServer.sh stop',
      'fault: pause, process: QuorumPeerMain, host: m1',
      IS_LED,
    );
    expect(screen).toContain('m3: run: zkServer.sh stop');
    expect(failure.causes.at(-1)?.place?.line).toBe(4);
  });

  test('does not blame a dead member if the leader is partitioned anyway', async () => {
    const { failure } = await failedRun(
      'quorate/zookeeper',
      'fault: kill, process: QuorumPeerMain, host: m1',
      'fault: partition, between: [m2, rest]',
      IS_LED,
    );
    expect(failure.causes.at(-1)?.place?.line).toBe(4);
  });
});

describe('an edited property', () => {
  const EDIT = 'configure: zoo.cfg, host: m1, set: { maxClientCnxns: 7 }';

  test('is shown while its daemon has not reread it', async () => {
    const { screen } = await failedRun(ONE_SERVER, EDIT, FAIL);
    expect(screen).toMatch(/line 3\n +→ not reread by QuorumPeerMain/);
  });

  test.each(['restart', 'stop'])('is not shown after a %s', async (verb) => {
    const command = `host: m1, run: zkServer.sh ${verb}`;
    const { failure } = await failedRun(ONE_SERVER, EDIT, command, 'wait: 5s', FAIL);
    expect(failure.actions).toBeUndefined();
  });

  test('is the item that is kept of a list in an error', async () => {
    const { failure, screen } = await failedRun(
      '{ hosts: { m1: { roles: [QuorumPeerMain, NameNode, DataNode, HMaster, HRegionServer] } } }',
      'configure: hbase-site.xml, host: m1, set: { hbase.regionserver.global.memstore.size: 0.6 }',
      'fault: restart, process: HRegionServer, host: m1',
      'expect: { cluster: whole }, within: 10s',
    );
    expect(screen).toMatch(/now .*global.memstore.size = 0.60/);
    expect(screen).not.toContain('hfile.block.cache.size');
    expect(failure.causes.at(-1)).toMatchObject({ isCause: true, place: { line: 3 } });
  });
});

describe('a failed command', () => {
  const TOLERATED = 'host: m1, run: cat /a, exit: any';

  test('is shown with its error if it was tolerated', async () => {
    const { screen } = await failedRun(ONE_SERVER, TOLERATED, FAIL);
    expect(screen).toMatch(/`cat \/a` exited with status 1: .*No such file.*line 3/);
  });

  test.each([
    ['had to fail', 'host: m1, run: cat /a, exit: nonzero'],
    ['succeeded later', TOLERATED, 'host: m1, run: touch /a', TOLERATED],
  ])('is not shown if it %s', async (_, ...steps) => {
    expect((await failedRun(ONE_SERVER, ...steps, FAIL)).failure.actions).toBeUndefined();
  });
});

test('a reconfiguration that hands over the lead logs no error', async () => {
  const { failure } = await failedRun(
    '{ extends: quorate/zookeeper, conf: { zoo.cfg: { reconfigEnabled: true, skipACL: "yes" } } }',
    'wait: 5s',
    'host: m1, run: zkCli.sh reconfig -remove 2, exit: any',
    FAIL,
  );
  expect(JSON.stringify(failure.daemonErrors ?? [])).not.toContain('Suggested leader');
});

test('an exception of a nested class is quoted once among the errors', async () => {
  const { screen } = await failedRun(
    '{ hosts: { m1: { roles: [NameNode, DataNode], rack: /a/r1 }, m2: {} } }',
    'host: m2, run: hdfs --daemon start datanode',
    'expect: { datanode: m2, is: live }, within: 30s',
  );
  expect(sectionOf(screen, 'errors').match(/Failed to add/g), screen).toHaveLength(1);
});
