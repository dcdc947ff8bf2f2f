/** How the patterns of an operation classify an answer. */

import { join } from 'node:path';
import { test } from 'vitest';
import { play } from '../../support/play.ts';
import { project, scenarioOf } from '../node/support.ts';

test.each([
  ['^$', '', '\n'],
  ['^\\s*$', '\r\n', '\r\n\r\n'],
  ['^nil\\n', 'nil\n', '\n'],
])('`empty` with %j matches %j, but no value that ends with %j', async (matches, nothing, end) => {
  const store = `let text = ${JSON.stringify(nothing)};
require('http').createServer(({ method, url }, response) => {
  if (method === 'PUT' && process.uptime() < 3) response.statusCode = 503;
  else if (method === 'PUT') text = url.slice(1) + ${JSON.stringify(end)};
  response.end(text);
}).listen(80);`;
  const operations = {
    read: { http: 'GET /', empty: { text: { matches } } },
    write: { http: 'PUT /${{ value }}', failed: 503 },
  };
  const script = join(project({ 'store.js': store }), 'store.js');
  const program = { script, http: 80, workload: { model: 'register', operations } };
  const workloads = { users: { workload: 'node/clients', host: 'm2' } };
  (await play({ ...scenarioOf(program, [{ wait: '8s' }], ['m1']), workloads })).expectPassed();
});
