/** Redis and its Sentinel, with the states and workload of `init --cluster redis`. */

import { argvOfService, hostNames, type Plain } from '../service.ts';
import {
  commonValue,
  joinCommand,
  type KnownService,
  type Members,
  mentions,
  starter,
} from './setup.ts';

const REDIS_PORT = /(?:(?:--|^)port |REDIS_PORT_NUMBER=)(\d+)/m;

/** `save ""` with no later `save`. In a command that is a list, the empty word leaves only blanks. */
const NO_SNAPSHOTS = /(?:--|^)save +(?:""|''|(?=$| +[^\s\d"']))(?!.*(?:--|^)save +["']?\d)/ms;
const APPEND_ONLY = /appendonly\W+yes/i;
const SNAPSHOTS = /(?:--|^)save +["']?\d/m;
const EVICTION = /maxmemory-policy\W+allkeys/i;
const REPLICATION = /replicaof|slaveof|REDIS_MASTER_HOST|cluster-enabled yes/i;

export const SENTINEL: KnownService = {
  program: 'Sentinel',
  image: /^redis(-sentinel)?$/,
  server: /--sentinel\b|(^|[\s/])redis-sentinel\s/,
  obstacles: { tls: /tls-port/, login: /requirepass|SENTINEL_PASSWORD/ },
  setUp({ texts }) {
    const port = commonValue(texts, REDIS_PORT, '26379');
    if (port === undefined) return 'several-ports';

    const { states } = starter('redis').Sentinel!;
    return { keys: { poll: { command: `redis-cli -p ${port} ping` }, states } };
  },
};

export const REDIS: KnownService = {
  program: 'Redis',
  image: /^redis$/,
  server: /redis-server|^\S+\.conf\b/,
  obstacles: { tls: /tls-port|REDIS_TLS/, login: /aclfile/, sharded: /cluster-enabled yes/ },
  replication: REPLICATION,
  setUp(members) {
    const { services, texts, projectText, suffix } = members;
    // A password that is only in a file stays there.
    const commands = services.map((service) => argvOfService(service).join(' '));
    const password = commonValue(commands, /--requirepass ((?!--)[^\s$'"]+)(?!\S)/, '');
    if (!password && mentions(texts, /requirepass|REDIS_PASSWORD/)) return 'login';

    const port = commonValue(texts, REDIS_PORT, '6379');
    const isAlone = hostNames(services).length === 1;
    if (port === undefined) return 'several-ports';
    if (!isAlone && !REPLICATION.test(projectText)) return 'not-replicated';

    const name = `Cli${suffix}`;
    const { states, standing, workload } = starter('redis', { Cli: name }).Redis as Record<
      string,
      Plain
    >;
    const operations = redisOperations(workload!.operations as Plain, name, isAlone);
    const login = password ? ['--no-auth-warning', '-a', password] : [];
    const client = joinCommand(['redis-cli', '-p', port, ...login]);
    return {
      keys: { poll: { command: `${client} info replication` }, states, standing },
      leaderState: 'master',
      ...(isCache(members) ? { remark: 'cache' } : { workload: { ...workload, operations } }),
      clients: { [name]: { entrypoint: client } },
    };
  },
};

/** A cache saves nothing or evicts any key, or is an application's single Redis without a volume or a setting for its data. */
function isCache({ services, texts, hasNeighbours }: Members): boolean {
  if (mentions(texts, APPEND_ONLY)) return false;
  if (texts.every((text) => NO_SNAPSHOTS.test(text) || EVICTION.test(text))) return true;

  const hasVolume = services.some(({ settings }) =>
    settings.volumes.some(
      ({ isReadOnly, isInMemory, inline }) => !isReadOnly && !isInMemory && !inline,
    ),
  );
  const isAlone = hostNames(services).length === 1;
  return hasNeighbours && isAlone && !hasVolume && !mentions(texts, SNAPSHOTS);
}

/** They describe the answers, since `redis-cli` exits with 0 after an error, and has had `-e` only since 6.2. */
function redisOperations({ add }: Plain, client: string, isAlone: boolean): Plain {
  const send = (command: string) => `${client} -h \${{ server }} ${command}`;
  const withoutWait = {
    run: send('sadd quorate_items ${{ value }}'),
    ok: { text: { matches: '^1$' } },
  };
  return {
    add: isAlone ? withoutWait : add,
    read: { run: send('smembers quorate_items'), unknown: { text: { matches: '^[A-Z]' } } },
  };
}
