/** The SQL databases. Their workloads insert rows into a table of their own. */

import type { ServiceSettings } from '../../../../core/plugin/declarations/containers.ts';
import { hostNames, type Plain, volumesOfClient } from '../service.ts';
import { commonValue, joinCommand, type KnownService, starter } from './setup.ts';

/** As in the image's entrypoint, each variable may instead name a file, with `_FILE`. */
const POSTGRES_VARIABLES = ['POSTGRES_USER', 'POSTGRES_PASSWORD', 'POSTGRES_DB'];

export const POSTGRES: KnownService = {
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

function canClientRead(path: string, settings: ServiceSettings): boolean {
  return volumesOfClient(settings).some(({ target }) => `${path}/`.startsWith(`${target}/`));
}
