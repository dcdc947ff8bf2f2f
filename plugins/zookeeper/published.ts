/** What a running server of ZooKeeper publishes: with `srvr` and `conf`, in `/zookeeper/config`, and on its admin server. */

import type {
  Ask,
  Assumption,
  DaemonAddress,
  DaemonReport,
  Member,
  NoAnswer,
} from '../../core/plugin/internal.ts';
import { isSharedMachine, sharedMachines } from './shared-machines.ts';
import { assume } from './wordings.ts';
import { ROLE } from './zoo-cfg.ts';

const FILE = 'zoo.cfg';
const ADMIN_PORT = 8080;
/** The host at the start of a server's line. An address of IPv6 is in brackets. */
const HOST = /^(?:\[[^\]]*\]|[^:]*)/;
/** How a server may list itself, while the others have its name. */
const ITSELF = /^(0\.0\.0\.0|\[[0:]+1?\]|localhost|127\.0\.0\.1)$/;
const MEMBERSHIP = /^((?:server|group|weight)\.\d+)=(.*?)\r?$/gm;
/** The keys of `zoo.cfg` that `conf` prints. The admin server has them as `tick_time` and so on. */
const SETTINGS = [
  'clientPort',
  'dataDir',
  'dataLogDir',
  'tickTime',
  'maxClientCnxns',
  'minSessionTimeout',
  'maxSessionTimeout',
  'initLimit',
  'syncLimit',
  'serverId',
];
/** As in Apache's `zoo_sample.cfg`. */
const SAMPLE = { tickTime: '2000', initLimit: '10', syncLimit: '5', dataDir: '/tmp/zookeeper' };
const ALLOW_CONF =
  'the word `conf` in `4lw.commands.whitelist`, or the right values in `imported/zoo.cfg`, which `quorate init --conf URL` writes';

export async function readServer(
  address: DaemonAddress,
  ask: Ask,
): Promise<DaemonReport | NoAnswer> {
  const status = await ask(address, { kind: 'word', text: 'srvr' });
  if (typeof status !== 'string') return status;
  // A server without a quorum says only that. One with a list of words that lacks `srvr` refuses it.
  if (!/Zookeeper version|not in the whitelist/.test(status))
    return { failure: status.includes('not currently serving') ? 'no-quorum' : 'invalid' };

  const conf = textOr(await ask(address, { kind: 'word', text: 'conf' }));
  const settings = conf.includes('tickTime=')
    ? settingsIn(conf)
    : await adminSettings(address, ask);
  const isStandalone = status.includes('Mode: standalone');
  const listed = isStandalone ? new Map<string, string>() : await membershipOf(address, ask);
  const id = settings.get('serverId');
  settings.delete('serverId');

  const port = Number(settings.get('clientPort') ?? address.port);
  const lines = await withNamesFromPeers(listed, port, ask);
  const { members, servers, assumptions } = ensembleOf(lines, address, port);
  const own = members.find((member) => member.id === id);
  const assumed = Object.entries({ ...SAMPLE, clientPort: `${port}` }).filter(
    ([key]) => !settings.has(key) && !(isStandalone && key.endsWith('Limit')),
  );

  return {
    role: ROLE,
    host: own?.host,
    isListed: own !== undefined && !own.isShared,
    version: /Zookeeper version: (\d+\.\d+\.\d+)/.exec(status)?.[1],
    members: members.map(({ id: _, isShared: _shared, ...member }) => member),
    keys: [
      ...[...withoutDefaults(settings), ...servers].map(([key, value]) => ({
        key,
        value,
        from: FILE,
      })),
      ...assumed.map(([key, value]) => ({ key, value, from: FILE, isAssumed: true })),
    ],
    assumptions: [
      ...assumptions,
      ...unpublished(
        assumed.map(([key]) => key),
        isStandalone || lines.size > 0,
      ),
    ],
  };
}

function textOr(answer: string | NoAnswer): string {
  return typeof answer === 'string' ? answer : '';
}

async function membershipOf(address: DaemonAddress, ask: Ask): Promise<Map<string, string>> {
  const conf = textOr(await ask(address, { kind: 'word', text: 'conf' }));
  const text = conf.includes('server.')
    ? conf
    : textOr(await ask(address, { kind: 'data', text: '/zookeeper/config' }));
  return new Map([...text.matchAll(MEMBERSHIP)].map(([, key = '', value = '']) => [key, value]));
}

/** A server in a container often lists itself as `0.0.0.0`. Takes the name that another server has for its id. */
async function withNamesFromPeers(
  lines: ReadonlyMap<string, string>,
  port: number,
  ask: Ask,
): Promise<Map<string, string>> {
  const named = new Map(lines);
  const servers = [...lines].filter(([key]) => key.startsWith('server.'));
  const isNameless = (line = '0.0.0.0') => ITSELF.test(hostIn(line));
  for (const [, line] of servers.filter(([, value]) => !isNameless(value))) {
    const nameless = servers.filter(([key]) => isNameless(named.get(key)));
    if (nameless.length === 0) break;
    const peer = { host: withoutBrackets(hostIn(line)), port: clientAddressIn(line, port).port };
    const theirs = await membershipOf({ scheme: 'zk', ...peer }, ask);
    for (const [key, value] of nameless.filter(([other]) => !isNameless(theirs.get(other))))
      named.set(key, hostIn(theirs.get(key)!) + value.replace(HOST, ''));
  }

  return named;
}

function hostIn(line: string): string {
  return HOST.exec(line)![0];
}

function withoutBrackets(host: string): string {
  return host.replace(/^\[|\]$/g, '');
}

/** The part of a server's line after the `;`. The host is empty if there is none, or an address of IPv6. */
function clientAddressIn(line: string, usual: number): { host: string; port: number } {
  const [, host = '', port = usual] = /;(?:([\w.-]+):|.*:)?(\d+)$/.exec(line) ?? [];
  return { host, port: Number(port) };
}

function settingsIn(conf: string): Map<string, string> {
  const pairs = [...conf.matchAll(/^(\w+)=(.*?)(?:\/version-2)?\r?$/gm)];
  return new Map(
    pairs.flatMap(([, key = '', value = '']) => (SETTINGS.includes(key) ? [[key, value]] : [])),
  );
}

async function adminSettings(
  { host, port }: DaemonAddress,
  ask: Ask,
): Promise<Map<string, string>> {
  const page = textOr(
    await ask(
      { scheme: 'http', host, port: ADMIN_PORT },
      { kind: 'page', text: '/commands/configuration' },
    ),
  );
  const lines = [...page.matchAll(/"(\w+)"\s*:\s*"?([^",\n}]*)/g)].map(
    ([, name = '', value]) =>
      `${name.replace(/_(.)/g, (_, letter) => letter.toUpperCase())}=${value}`,
  );
  const settings = settingsIn(lines.join('\n'));

  // A host may have servers of several ensembles, and only one of them has this port.
  return settings.get('clientPort') === `${port}` ? settings : new Map();
}

/** Leaves out what follows from other keys, so that it still does when those are changed. */
function withoutDefaults(settings: ReadonlyMap<string, string>): [string, string][] {
  const tick = Number(settings.get('tickTime'));
  const usual: Record<string, string | undefined> = {
    dataLogDir: settings.get('dataDir'),
    maxClientCnxns: '60',
    minSessionTimeout: `${2 * tick}`,
    maxSessionTimeout: `${20 * tick}`,
  };
  return [...settings].filter(([key, value]) => value !== usual[key]);
}

/** Reads lines such as `server.1=m1:2888:3888:participant;0.0.0.0:2181`. */
function ensembleOf(lines: ReadonlyMap<string, string>, asked: DaemonAddress, port: number) {
  const entries = [...lines].filter(([key]) => key.startsWith('server.'));
  const names = entries.map(([, value]) =>
    withoutBrackets(hostIn(value)).replace(/^(0\.0\.0\.0|[0:]+)$/, asked.host),
  );

  const clientPorts = new Set(entries.map(([, value]) => value.split(':').at(-1)));
  const members = entries.map(([key, value], at): Member & { id: string; isShared: boolean } => {
    const id = key.slice('server.'.length);
    const { host: listensOn, port: own } = clientAddressIn(value, port);
    // Clients may have another address than peers. On loopback, only another port leads to another server.
    const isOwnHost = /^(localhost|127\.0\.0\.1)$/.test(listensOn) && clientPorts.size === 1;
    const via = listensOn === '' || listensOn === '0.0.0.0' || isOwnHost ? names[at] : listensOn;
    const isShared = isSharedMachine(names[at]!, names);

    // Simulated hosts have only IPv4, so an address of IPv6 becomes a name.
    const name = names[at]!.includes(':') ? `ip6-${names[at]!.replace(/\W/g, '-')}` : names[at]!;
    const host = isShared ? `zookeeper${id}` : name;
    return { id, isShared, role: ROLE, host, via, at: { scheme: 'zk', port: own } };
  });

  const servers = new Map(lines);
  for (const [at, [key, value]] of entries.entries())
    servers.set(
      key,
      value.replace(HOST, members[at]!.host).replace(':participant', '').replace(/;.*/, ''),
    );

  const assumptions = sharedMachines(
    names,
    members.map(({ host }) => host),
  );
  return { members, servers, assumptions };
}

function unpublished(keys: readonly string[], hasMembers: boolean): Assumption[] {
  const found: Assumption[] = [];
  if (!hasMembers) {
    const statement = assume('unpublished-members');
    found.push({
      ...statement,
      affects: { verdicts: 'services', roles: [ROLE] },
      supply: 'the `zoo.cfg` of a server: alone, or next to the saved pages of the other daemons',
    });
  }

  if (keys.includes('syncLimit')) {
    const statement = assume('unpublished-limits');
    found.push({
      ...statement,
      affects: { verdicts: 'silences', roles: [ROLE] },
      supply: ALLOW_CONF,
    });
  }

  if (keys.includes('tickTime')) {
    const statement = assume('unpublished-tick-time');
    found.push({ ...statement, affects: { verdicts: 'defaults' }, supply: ALLOW_CONF });
  }
  return found;
}
