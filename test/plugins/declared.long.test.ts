/** Everything that the real tools and web servers have is modelled, or is declared absent and refused. */

import { expect, test } from 'vitest';
import { refusedRoute } from '../../plugins/hadoop-common/http/absent-routes.ts';
import { ABSENT } from '../../tools/docs/fidelity-pages.ts';
import { play } from '../support/play.ts';
import { REAL_COMMANDS, REAL_KADMIN } from './real-commands.ts';
import { REAL_ROUTES } from './real-routes.ts';

const FULL_STACK = './clusters/full-stack/cluster.yaml';
const SCRIPTS = ['hadoop', 'hdfs', 'yarn', 'mapred', 'hbase'];
const DECLARED = Object.values(ABSENT).flatMap(({ tools }) => tools);
const ROUTES = Object.assign({}, ...Object.values(ABSENT).map(({ routes }) => routes));

/** Refused only for some arguments. */
const PARTLY_MODELLED = ['hdfs ec -addPolicies -policyFile /etc/hosts', 'yarn cluster -help'];

interface Answer {
  readonly output: string;
  readonly isRefused: boolean;
}

async function answersTo(
  lines: readonly string[],
  host: string,
  scenario: object,
): Promise<Map<string, Answer>> {
  const timeline = lines.map((run) => ({ host, run: `timeout 8 ${run} </dev/null`, exit: 'any' }));
  const { result } = (await play({ ...scenario, timeline }, { executor: 'inline' })).expectPassed();
  const commands = result.steps.slice(-lines.length).map((step) => step.commands[0]!);
  return new Map(
    commands.map(({ output, notModelled }, at) => {
      const text = output.flatMap(({ stream, text }) => (stream === 'typed' ? [] : text)).join('');
      // Times, ports and the arguments that a daemon logs differ between calls.
      const plain = text.replace(/\d+|STARTUP_MSG.*/g, '');
      return [lines[at]!, { output: plain, isRefused: notModelled !== undefined }];
    }),
  );
}

function isDeclared(line: string): boolean {
  const words = line.replace('hbase org.apache.hadoop.hbase.util.', '').split(/[ =]/);
  return DECLARED.some(([tool, absent]) => {
    if (!words.join(' ').startsWith(`${tool} `)) return false;
    // A script looks only at its first argument.
    const args = SCRIPTS.includes(tool) ? words.slice(1, 2) : words;
    return absent.some((option) => option.split(' ').every((word) => args.includes(word)));
  });
}

const KERBEROS = './clusters/kerberos/cluster.yaml';

test.each([
  ['Hadoop, HBase and ZooKeeper', REAL_COMMANDS, FULL_STACK, 'c1'],
  ['Kerberos', REAL_KADMIN, KERBEROS, 'kdc'],
])(
  'each subcommand and option of %s is known, and refused only if it is declared absent',
  async (_, real, cluster, host) => {
    const calls = Object.entries(real).flatMap(([form, entries]) =>
      entries.map((entry) => {
        const name = /\w[\w-]*/.exec(entry)![0];
        const madeUp = form.replace('%', entry.replace(/\w.*/, 'zzz'));
        return { line: form.replace('%', entry), name, madeUp };
      }),
    );
    const lines = [...new Set(calls.flatMap(({ line, madeUp }) => [madeUp, line]))];
    const answers = await answersTo(lines, host, { cluster });
    const wrong = calls.flatMap(({ line, name, madeUp }) => {
      const { output, isRefused } = answers.get(line)!;
      if (isRefused !== (isDeclared(line) || PARTLY_MODELLED.includes(line))) {
        return `${line}: ${isRefused ? 'refused, but not declared' : 'declared, but not refused'}`;
      }
      const isUnknown = output === answers.get(madeUp)!.output.replaceAll('zzz', name);
      return !isRefused && isUnknown ? `${line}: answered like a word that does not exist` : [];
    });
    expect(wrong).toEqual([]);
  },
);

const PORTS: Readonly<Record<string, number>> = {
  NameNode: 9870,
  DataNode: 9864,
  JournalNode: 8480,
  SecondaryNameNode: 9868,
  ResourceManager: 8088,
  NodeManager: 8042,
  JobHistoryServer: 19888,
  HMaster: 16010,
  HRegionServer: 16030,
};

const ONE_HOST = {
  plugins: ['zookeeper', 'journalnode', 'hdfs-ha', 'yarn-ha', 'hbase'],
  hosts: { m1: { daemons: ['QuorumPeerMain', ...Object.keys(PORTS)] } },
  conf: {
    'core-site.xml': { 'fs.defaultFS': 'hdfs://m1:9000' },
    'hdfs-site.xml': { 'dfs.replication': 1 },
    'yarn-site.xml': { 'yarn.resourcemanager.hostname': 'm1' },
    'hbase-site.xml': {
      'hbase.cluster.distributed': true,
      'hbase.rootdir': 'hdfs://m1:9000/hbase',
      'hbase.zookeeper.quorum': 'm1',
    },
  },
};

const JSON_BODY = "-H 'Content-Type: application/json' -d {}";
/** What the servers answer for a route or method that the real ones lack, too. */
const NO_SUCH_ROUTE = /Not Found|controller for v not found|WebApplicationException|is not a valid/;

test('each route of a real daemon is served, and refused only if it is declared absent', async () => {
  const calls = Object.entries(REAL_ROUTES).flatMap(([daemon, routes]) =>
    routes.map((route) => {
      const [method = '', target = ''] = route.split(' ');
      const path = target.replace('CONTAINER', 'container_1_0001_01_000001');
      const [, op = ''] = /\?(op=.*)/.exec(path) ?? [];
      const isDeclared =
        refusedRoute(ROUTES[daemon], method, path) !== undefined ||
        DECLARED.some(([tool, absent]) => tool === 'WebHDFS' && absent.includes(op));
      return {
        line: `curl -si -X ${method} ${JSON_BODY} 'http://m1:${PORTS[daemon]}${path}'`,
        isDeclared,
      };
    }),
  );
  const lines = calls.map(({ line }) => line);
  const answers = await answersTo(lines, 'm1', { cluster: ONE_HOST });
  const wrong = calls.flatMap(({ line, isDeclared }) => {
    const { output, isRefused } = answers.get(line)!;
    // A missing application or file is a 404, too, but comes with its exception.
    const isUnknown = NO_SUCH_ROUTE.test(output) && !output.includes('NotFoundException');
    const isRight = output.startsWith('HTTP/') && isRefused === isDeclared && !isUnknown;
    return isRight ? [] : `${line}: ${output.slice(0, 200)}`;
  });
  expect(wrong).toEqual([]);
});
