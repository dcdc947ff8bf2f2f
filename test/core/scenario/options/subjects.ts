/** The three kinds of program on which a step can act. Each has the daemon `Member` and the command `Client`. */

import { resolve } from 'node:path';
import { request, serveHttp } from '../../../../core/plugin/http.ts';
import { definePlugin, type System, t } from '../../../../core/plugin/index.ts';
import { connect } from '../../../../core/plugin/zookeeper.ts';

export type SubjectName = 'simulated role' | 'Node program' | 'real process';

export interface Needs {
  /** A ZooKeeper server on z1. */
  readonly zookeeper?: boolean;
  /** Real traffic between the hosts. */
  readonly network?: boolean;
  /** A real process works in its data directory, on an isolated disk. */
  readonly disk?: boolean;
  readonly plugin?: string;
}

const SCRIPT = resolve('test/fixtures/node/options/subject.cjs');
const TIMEOUT_MS = 2_000;

type Command = (sys: System, ...operands: string[]) => unknown;

/** The same as `subject.cjs`. */
const COMMANDS: Readonly<Record<string, Command>> = {
  env: (sys, name) => sys.print(sys.env.get(name!) ?? 'unset'),
  cat: async (sys) => sys.stdout.write(await sys.stdin.readAll()),
  pwd: (sys) => sys.print(sys.cwd),
  host: (sys) => sys.print(sys.host.name),
  say: (sys, text) => sys.print(text!),
  warn: (sys, text) => sys.fail(0, text!),
  exit: (sys, status) => sys.exit(Number(status)),
  sleep: (sys, ms) => sys.sleep(Number(ms)),
  now: (sys) => sys.print(String(sys.clock.wall())),
  append: (sys, path, text) => sys.disk.append(path!, text!),
  save(sys, path) {
    sys.disk.write(path!, 'some data');
    return sys.disk.fsync(path!);
  },
  get: (sys, url) =>
    request(sys, `http://${url}`, { timeoutMs: TIMEOUT_MS }).catch(() => sys.exit(1)),
  resolve: (sys, name) => sys.print(sys.net.resolve(name!)),
  async later(sys, host) {
    const connection = sys.net.connect(host!, 8080);
    connection.onOpen = () => sys.print('connected');
    connection.onData = () => sys.exit(0);
    await sys.stdin.readAll();
    connection.write('GET / HTTP/1.1\r\nHost: member\r\n\r\n');
    await sys.sleep(TIMEOUT_MS);
    sys.exit(1);
  },
  async zk(sys, ...words) {
    const zk = await connect(sys, 'z1:2181');
    async function callAll([method, path, ...rest]: string[]): Promise<void> {
      if (path === undefined) return;
      const call = method === 'create' ? zk.create(path, null) : zk.getData(path);
      await call.catch(() => sys.exit(1));
      await callAll(rest);
    }
    await callAll(words);
  },
  async session(sys) {
    await connect(sys, 'z1:2181');
    sys.print('has a session');
    return sys.forever();
  },
};

const plugin = definePlugin({
  name: 'subject',
  summary: 'The subject of the tests of options',
  events: { asked: t.event({}, () => 'is asked') },
  roles: {
    Member: {
      summary: 'Answers requests',
      states: ['up'],
      jvm: false,
      startup: { minMs: 40, maxMs: 120 },
      main(sys) {
        for (const port of [8080, 8081]) {
          serveHttp(sys, port, {
            'GET /*'({ path }) {
              sys.observe('asked');
              sys.print(`got ${path}`);
              return { body: 'pong' };
            },
          });
        }
        sys.state('up');
        return sys.forever();
      },
    },
  },
  commands: {
    Client: {
      summary: 'Does what its first argument says',
      usage: 'Client COMMAND [OPERAND]...',
      async main(sys, [name, ...operands]) {
        await COMMANDS[name!]!(sys, ...operands);
      },
    },
  },
});

/** Returns the cluster and the options of `play`. The members are on s1 and s2, and c1 has none. */
export function setUp(subject: SubjectName, { zookeeper, network, disk, plugin: other }: Needs) {
  const hosts = {
    's[1:2]': { roles: 'Member' },
    c1: {},
    ...(zookeeper && { z1: { roles: 'QuorumPeerMain' } }),
  };
  const others = other === undefined ? [] : [other];
  if (subject === 'simulated role')
    return { cluster: { plugins: ['subject', ...others], hosts }, options: { plugins: [plugin] } };
  const isReal = subject === 'real process';
  // Without networks of their own, two real members could not listen on the same ports.
  const idle = 'echo "up args=$* X=${X-undefined}"; sleep 600 #';
  const program = isReal
    ? {
        command: `${disk ? 'cd ${{ data }} && ' : ''}'${process.execPath}' '${SCRIPT}'`,
        env: { HOST: '${{ host }}', ZK: '${{ zookeeper }}' },
      }
    : { script: SCRIPT, env: { ZK: 'z1:2181' } };
  const Member = {
    ...program,
    ...(isReal && !network && { command: `sh -c '${idle}' sh` }),
    states: { up: 'up args' },
  };
  const cluster = {
    plugins: ['node', ...others],
    hosts,
    programs: { Member, Client: program },
    ...(isReal && { network: { isolated: Boolean(network) }, disk: { isolated: Boolean(disk) } }),
  };
  return { cluster, options: { allowCommands: isReal } };
}
