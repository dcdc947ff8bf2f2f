/** A cluster whose adapter keeps the lists itself, so that they are lost if a fault hits it. */

import { join } from 'node:path';
import { project } from '../node/support.ts';

export const ADAPTER = `const lists = {};
require('http').createServer(({ url }, response) => {
  const [, server, key, value] = url.split('/');
  console.log('asks', server);
  lists[key] ??= [];
  if (value) lists[key].push(value);
  response.end(JSON.stringify(lists[key]));
}).listen(process.env.PORT ?? 8080, '127.0.0.1', () => console.log('listening'))`;

export const OPERATIONS = {
  append: { http: 'POST /${{ server }}/${{ key }}/${{ value }}' },
  read: { http: 'GET /${{ server }}/${{ key }}' },
};

export const USERS = { workload: 'node/clients', host: 'c1' };

interface Changes {
  readonly script?: string;
  readonly adapter?: object;
  readonly workload?: object;
  readonly hosts?: object;
}

export function adapterCluster({
  script = ADAPTER,
  adapter,
  workload,
  hosts,
}: Changes = {}): object {
  const directory = project({ 'adapter.js': script, 'store.js': 'setInterval(() => {}, 1e6)' });
  return {
    plugins: 'node',
    programs: {
      Store: {
        script: join(directory, 'store.js'),
        workload: { model: 'append', adapter: 'Adapter', operations: OPERATIONS, ...workload },
      },
      Adapter: {
        script: join(directory, 'adapter.js'),
        http: 8080,
        states: { ready: 'listening' },
        ...adapter,
      },
    },
    hosts: { 's[1:2]': { roles: 'Store' }, c1: {}, ...hosts },
  };
}
