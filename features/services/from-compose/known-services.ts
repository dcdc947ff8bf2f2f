/**
 * The services for which `init --cluster` has a project: how to recognise their images, and how their clients run there.
 * Their states and workloads come from those projects.
 */

import { join, posix } from 'node:path';
import { parse } from 'yaml';
import { unique } from '../../../core/base/util/lists.ts';
import type { ServiceSettings } from '../../../core/plugin/declarations/containers.ts';
import { singleQuoted } from '../../../core/plugin/values/shell-words.ts';
import { starterCluster } from '../starters.ts';
import type { RemarkCode } from './remarks.ts';
import {
  argvOfService,
  hostNames,
  type Plain,
  type PlannedService,
  type Reading,
  repositoryName,
  volumesOfClient,
} from './service.ts';

export interface Members {
  readonly services: readonly PlannedService[];
  /** For each service: see {@link describingText}. */
  readonly texts: readonly string[];
  /** The same for the whole project, since a job may be what joins the members. */
  readonly projectText: string;
}

export interface KnownSetup {
  /** The keys that tell the members' states. */
  readonly keys: Plain;
  readonly leaderState?: string;
  readonly workload?: Plain;
  /** The programs that the workload and `forming` run, by name. */
  readonly clients?: Readonly<Record<string, Plain>>;
  /** The service whose variables the clients need. */
  readonly loginOf?: PlannedService | undefined;
  /** Commands for a client's host, after which the service takes writes. */
  readonly forming?: readonly string[];
  readonly remark?: RemarkCode | undefined;
}

export interface KnownService {
  readonly program: string;
  readonly image: RegExp;
  /** Matches a command that starts the server. Other services may use the image for its tools. */
  readonly server: RegExp;
  /** The signs of a setup that Quorate cannot follow, by the remark that says so. */
  readonly obstacles: Partial<Record<RemarkCode, RegExp>>;
  /** Returns a remark if it cannot follow how the members are set up. */
  setUp(members: Members): KnownSetup | RemarkCode;
}

const ETCD: KnownService = {
  program: 'Etcd',
  image: /^etcd$/,
  server: /(^|[\s/])etcd(?! (gateway|grpc-proxy))(\s|$)/,
  obstacles: {
    tls: /https:/,
    login: /ETCD_ROOT_PASSWORD/,
    quiet: /log.level\W+(warn|error)|log.outputs/i,
  },
  setUp({ texts }) {
    const port = commonValue(texts, /listen.client.urls\W+http:\/\/\S*?:(\d+)/i, '2379');
    if (port === undefined) return 'several-ports';

    const { states, standing, workload } = starter('etcd').Etcd!;
    const env = { ETCDCTL_API: '3' };
    return {
      keys: { states, standing },
      leaderState: 'leader',
      workload: JSON.parse(JSON.stringify(workload).replaceAll(':2379', `:${port}`)),
      clients: {
        Etcdctl: { entrypoint: 'etcdctl', env },
        Get: { entrypoint: 'etcdctl get --print-value-only', env },
      },
    };
  },
};

const REDIS_PORT = /(?:(?:--|^)port |REDIS_PORT_NUMBER=)(\d+)/m;

/** `save ""` with no later `save`. In a command that is a list, the empty word leaves only blanks. */
const NO_SNAPSHOTS = /(?:--|^)save +(?:""|''|(?=$| +[^\s\d"']))(?!.*(?:--|^)save +["']?\d)/ms;
const APPEND_ONLY = /appendonly\W+yes/i;

const SENTINEL: KnownService = {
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

const REDIS: KnownService = {
  program: 'Redis',
  image: /^redis$/,
  server: /redis-server|^\S+\.conf\b/,
  obstacles: { tls: /tls-port|REDIS_TLS/, login: /aclfile/, sharded: /cluster-enabled yes/ },
  setUp({ services, texts, projectText }) {
    // A password that is only in a file stays there.
    const commands = services.map((service) => argvOfService(service).join(' '));
    const password = commonValue(commands, /--requirepass ((?!--)[^\s$'"]+)(?!\S)/, '');
    if (!password && mentions(texts, /requirepass|REDIS_PASSWORD/)) return 'login';

    const port = commonValue(texts, REDIS_PORT, '6379');
    const isAlone = hostNames(services).length === 1;
    if (port === undefined) return 'several-ports';
    if (!isAlone && !/replicaof|slaveof|REDIS_MASTER_HOST/i.test(projectText))
      return 'not-replicated';

    const { states, standing, workload } = starter('redis').Redis as Record<string, Plain>;
    const operations = redisOperations(workload!.operations as Plain, isAlone);
    const isCache = texts.every((text) => NO_SNAPSHOTS.test(text) && !APPEND_ONLY.test(text));
    const login = password ? ['--no-auth-warning', '-a', password] : [];
    const client = joinCommand(['redis-cli', '-p', port, ...login]);
    return {
      keys: { poll: { command: `${client} info replication` }, states, standing },
      leaderState: 'master',
      ...(isCache ? { remark: 'cache' } : { workload: { ...workload, operations } }),
      clients: { Cli: { entrypoint: client } },
    };
  },
};

/** They describe the answers, since `redis-cli` exits with 0 after an error, and has had `-e` only since 6.2. */
function redisOperations({ add }: Plain, isAlone: boolean): Plain {
  const send = (command: string) => `Cli -h \${{ server }} ${command}`;
  const withoutWait = {
    run: send('sadd quorate_items ${{ value }}'),
    ok: { text: { matches: '^1$' } },
  };
  return {
    add: isAlone ? withoutWait : add,
    read: { run: send('smembers quorate_items'), unknown: { text: { matches: '^[A-Z]' } } },
  };
}

/** As in the image's entrypoint, each variable may instead name a file, with `_FILE`. */
const POSTGRES_VARIABLES = ['POSTGRES_USER', 'POSTGRES_PASSWORD', 'POSTGRES_DB'];

const POSTGRES: KnownService = {
  program: 'Postgres',
  image: /^postgres$/,
  server: /(^|[\s/;])postgres(\s+-|\s*$|\s*["';\n])/,
  obstacles: { login: /POSTGRESQL_/, quiet: /logging_collector\W+on/ },
  setUp({ services, texts }) {
    const port = commonValue(texts, /(?:PGPORT=|-c port=|^port = )(\d+)/m, '5432');
    if (port === undefined) return 'several-ports';

    const primaries = services.filter(
      (_, at) => !/pg_basebackup|primary_conninfo/.test(texts[at]!),
    );
    const [primary, another] = hostNames(primaries);
    if (primary === undefined || another !== undefined) return 'not-replicated';

    const { settings } = primaries[0]!;
    const inFiles = POSTGRES_VARIABLES.filter((name) => settings.variables[`${name}_FILE`]);
    if (!inFiles.every((name) => canClientRead(settings.variables[`${name}_FILE`]!, settings)))
      return 'login';

    const { states, standing, workload } = starter('postgres').Postgres!;
    const login = `-U "\${POSTGRES_USER:-postgres}" -d "\${POSTGRES_DB:-postgres}" -p ${port}`;
    const reading = inFiles.map((name) => `${name}=$(cat "$${name}_FILE"); `).join('');
    const script = `${reading}PGPASSWORD=$POSTGRES_PASSWORD exec psql ${login} -XqAt "$@"`;
    return {
      keys: { states, standing },
      leaderState: 'primary',
      workload: workload as Plain,
      clients: { Sql: { entrypoint: joinCommand(['sh', '-c', script, 'psql']) } },
      loginOf: primaries[0],
      forming: [
        `Sql -h ${primary} -c 'create table if not exists quorate_items (id int)'`,
        ...hostNames(services).map((host) => `Sql -h ${host} -c 'table quorate_items'`),
      ],
    };
  },
};

const MONGODB: KnownService = {
  program: 'Mongod',
  image: /^mongo(db-community-server)?$/,
  server: /(^|[\s/])mongod(\s|$)/,
  obstacles: {
    tls: /--tls/,
    login: /keyFile|--auth|MONGO_INITDB_ROOT/,
    sharded: /--(shard|config)svr/,
    quiet: /--logpath/,
  },
  setUp({ services, texts, projectText }) {
    const replicaSet = commonValue(texts, /(?:--replSet[ =]|replSetName: *)["']?([\w-]+)/, '');
    const port = commonValue(texts, /(?:--port[ =]|^ +port: *)(\d+)/m, '27017');
    if (!replicaSet) return 'not-replicated';
    if (port === undefined) return 'several-ports';

    const hosts = hostNames(services);
    const members = hosts.map((host, at) => ({ _id: at, host: `${host}:${port}` }));
    const initiate = `rs.initiate(${JSON.stringify({ _id: replicaSet, members })})`;
    const isInitiated = /initiate/i.test(projectText);

    const { states, standing } = starter('mongodb').Mongod!;
    const shell = `exec "$(command -v mongosh || echo mongo)" --quiet --port ${port} "$@"`;
    const evaluate = (code: string) => `Mongo --host \${{ server }} --eval '${code}'`;
    const insert =
      'db.quorate_items.insertOne({ _id: ${{ value }} }, { writeConcern: { w: "majority" } })';
    const find = 'db.quorate_items.find().readPref("nearest").readConcern("majority").toArray()';
    return {
      keys: { states, standing },
      leaderState: 'primary',
      // The shell takes about a second to start.
      workload: {
        model: 'set',
        clients: 1,
        timeout: '20s',
        'catch-up': '5s',
        allow: ['stale-reads'],
        operations: {
          add: { run: evaluate(insert), failed: { text: ['not primary', 'not master'] } },
          read: { run: evaluate(`print(JSON.stringify(${find}.map((item) => item._id)))`) },
        },
      },
      clients: { Mongo: { entrypoint: joinCommand(['sh', '-c', shell, 'mongo']) } },
      forming: isInitiated ? [] : [`Mongo --host ${hosts[0]} --eval '${initiate}'`],
      remark: isInitiated ? undefined : 'initiated',
    };
  },
};

/** A Sentinel's command may match Redis's pattern too, so it comes first. */
const KNOWN_SERVICES = [ETCD, SENTINEL, REDIS, POSTGRES, MONGODB];

export function findKnownService(service: PlannedService, text: string): KnownService | undefined {
  const repository = repositoryName(service.image);
  const argv = argvOfService(service);
  const isDefaultServer = argv.length === 0 || argv[0]!.startsWith('-');
  const candidates = KNOWN_SERVICES.filter(({ image }) => image.test(repository));

  const started = candidates.find(({ server }) => server.test(text));
  return started ?? (isDefaultServer ? candidates.at(-1) : undefined);
}

export function setUpKnownService(kind: KnownService, members: Members): KnownSetup | RemarkCode {
  if (unique(members.services.map(({ image }) => image)).length > 1) return 'several-images';

  const [obstacle] =
    Object.entries(kind.obstacles).find(([, sign]) => mentions(members.texts, sign)) ?? [];
  return (obstacle as RemarkCode | undefined) ?? kind.setUp(members);
}

/** The `programs` of `init --cluster NAME`. They write to a table or key `items`, which the user's application may have too. */
function starter(name: string): Readonly<Record<string, Plain>> {
  return parse(starterCluster(name).replace(/\bitems\b/g, 'quorate_items')).programs;
}

/** The inverse of `splitCommand`. */
export function joinCommand(words: readonly string[]): string {
  return words.map((word) => (/^[\w./-]+$/.test(word) ? word : singleQuoted(word))).join(' ');
}

/** A service's command, its variables, and the mounted files that they name. It is only searched, never written. */
export function describingText(service: PlannedService, { project }: Reading): string {
  const { healthcheck, volumes, workdir = '/', variables } = service.settings;
  const line = [...argvOfService(service), ...(healthcheck?.test?.slice(1) ?? [])].join(' ');
  const words = line.split(/[\s"';=]+/);

  const files = volumes.flatMap(({ source, target, inline, store }) =>
    words.flatMap((word) => {
      const inside = posix.relative(target, posix.resolve(workdir, word));
      if (word !== posix.basename(target) && inside.startsWith('..')) return [];

      const path =
        source && join(source, store?.subpath ?? '', inside.startsWith('..') ? '' : inside);
      return inline?.content ?? (path && project.input.text(path)) ?? [];
    }),
  );
  const assignments = Object.entries(variables).flatMap((pair) =>
    pair[1] === null ? [] : pair.join('='),
  );
  return [line, ...assignments, ...unique(files).map(withoutComments)].join('\n');
}

function canClientRead(path: string, settings: ServiceSettings): boolean {
  return volumesOfClient(settings).some(({ target }) => `${path}/`.startsWith(`${target}/`));
}

function withoutComments(text: string): string {
  return text.replace(/^\s*#.*/gm, '');
}

function mentions(texts: readonly string[], pattern: RegExp): boolean {
  return texts.some((text) => pattern.test(text));
}

/** Returns what the pattern captures in each text, if that is the same in all. */
function commonValue(texts: readonly string[], pattern: RegExp, fallback: string) {
  const [value, another] = unique(texts.map((text) => pattern.exec(text)?.[1] ?? fallback));
  return another === undefined ? value : undefined;
}
