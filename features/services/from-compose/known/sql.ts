/** The SQL databases. Their workloads insert rows into a table of their own. */

import type { ServiceSettings } from '../../../../core/plugin/declarations/containers.ts';
import { hostNames, type Plain, volumesOfClient } from '../service.ts';
import { commonValue, joinCommand, type KnownService, starter } from './setup.ts';

/** As in the image's entrypoint, each variable may instead name a file, with `_FILE`. */
const POSTGRES_VARIABLES = ['POSTGRES_USER', 'POSTGRES_PASSWORD', 'POSTGRES_DB'];

/** A tool for migrations may refuse a schema that already has a table. */
const POSTGRES_TABLE = 'quorate.quorate_items';

export const POSTGRES: KnownService = {
  program: 'Postgres',
  image: /^postgres$/,
  server: /(^|[\s/;])postgres(\s+-|\s*$|\s*["';\n])/,
  obstacles: { login: /POSTGRESQL_/, quiet: /logging_collector\W+on/ },
  replication: /pg_basebackup|primary_conninfo/,
  setUp({ services, texts, suffix }) {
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

    const client = `Sql${suffix}`;
    const { states, standing, workload } = starter('postgres', {
      Sql: client,
      items: POSTGRES_TABLE,
    }).Postgres!;
    const login = `-U "\${POSTGRES_USER:-postgres}" -d "\${POSTGRES_DB:-postgres}" -p ${port}`;
    const reading = inFiles.map((name) => `${name}=$(cat "$${name}_FILE"); `).join('');
    const script = `${reading}PGPASSWORD=$POSTGRES_PASSWORD exec psql ${login} -XqAt "$@"`;
    return {
      keys: { states, standing },
      leaderState: 'primary',
      workload: workload as Plain,
      clients: { [client]: { entrypoint: joinCommand(['sh', '-c', script, 'psql']) } },
      loginOf: primaries[0],
      forming: [
        `${client} -h ${primary} -c 'create schema if not exists quorate; create table if not exists ${POSTGRES_TABLE} (id int)'`,
        ...hostNames(services).map((host) => `${client} -h ${host} -c 'table ${POSTGRES_TABLE}'`),
      ],
    };
  },
};

function canClientRead(path: string, settings: ServiceSettings): boolean {
  return volumesOfClient(settings).some(({ target }) => `${path}/`.startsWith(`${target}/`));
}

export const MYSQL: KnownService = {
  program: 'Mysqld',
  image: /^(mysql|mariadb)$/,
  server: /(^|[\s/;])(mysqld|mariadbd)(\s|$)/,
  replication:
    /--server.id|^server.id|wsrep|(MYSQL|MARIADB)_(REPLICATION|MASTER)|CHANGE (MASTER|REPLICATION)/im,
  obstacles: { tls: /require.secure.transport/i },
  setUp({ services, texts, suffix }) {
    const [host, another] = hostNames(services);
    if (another !== undefined) return 'several-servers';

    const port = commonValue(texts, /(?:--port[ =]|^port *= *|MYSQL_TCP_PORT=)(\d+)/m, '3306');
    const login = mysqlLogin(services[0]!.settings);
    if (!login) return 'login';

    // MariaDB 11 has no `mysql`, and MySQL has no `mariadb`.
    const program = '"$(command -v mariadb || echo mysql)"';
    const script = `MYSQL_PWD=${login.password} exec ${program} ${login.options} -P ${port} -NB "$@"`;
    const table = `${login.isRoot ? 'quorate.' : ''}quorate_items`;
    const send = (server: string, sql: string) => `Mysql${suffix} -h ${server} -e '${sql}'`;
    const creation = `create table if not exists ${table} (id int)`;
    return {
      keys: {},
      workload: {
        model: 'set',
        clients: 2,
        every: '300ms',
        'catch-up': '2s',
        operations: {
          add: { run: send('${{ server }}', `insert into ${table} values (\${{ value }})`) },
          read: { run: send('${{ server }}', `select id from ${table}`) },
        },
      },
      clients: { [`Mysql${suffix}`]: { entrypoint: joinCommand(['sh', '-c', script, 'mysql']) } },
      forming: [
        send(host!, (login.isRoot ? 'create database if not exists quorate; ' : '') + creation),
      ],
    };
  },
};

/** As words for a shell. Root comes first, since it can keep the table out of the application's database. */
function mysqlLogin(settings: ServiceSettings) {
  const [rootPassword, user, password, database] = [
    'ROOT_PASSWORD',
    'USER',
    'PASSWORD',
    'DATABASE',
  ].map(
    (name) =>
      variableAsWord(`MARIADB_${name}`, settings) ?? variableAsWord(`MYSQL_${name}`, settings),
  );
  const isSet = (pattern: RegExp) =>
    Object.entries(settings.variables).some(([name, value]) => pattern.test(name) && value);

  const hasRoot = rootPassword || isSet(/^(MARIADB|MYSQL)_ALLOW_EMPTY_(ROOT_)?PASSWORD$/);
  const isRootLocal = Object.entries(settings.variables).some(
    ([name, value]) => name.endsWith('_ROOT_HOST') && value !== '%',
  );
  if (hasRoot && !isRootLocal && !isSet(/_(RANDOM_ROOT|ONETIME)_PASSWORD$/))
    return { isRoot: true, options: '-u root', password: rootPassword ?? '' };
  if (!user || !password || !database) return undefined;
  return { isRoot: false, options: `-u ${user} -D ${database}`, password };
}

/** A shell's word for the variable, or for the file that its `_FILE` form names. The value itself is not copied. */
function variableAsWord(name: string, settings: ServiceSettings): string | undefined {
  if (settings.variables[name]) return `"$${name}"`;
  const path = settings.variables[`${name}_FILE`];
  return path && canClientRead(path, settings) ? `"$(cat "$${name}_FILE")"` : undefined;
}
