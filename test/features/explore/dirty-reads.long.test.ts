/** Dirty reads in a search. */

import { expect, test } from 'vitest';
import { explorer } from './support.ts';

/** Commits even values. Odd ones get an error, but reads show them until a restart. */
const STORE = `const fs = require('fs');
fs.appendFileSync('/committed', '');
let shown = fs.readFileSync('/committed', 'utf8');
require('http').createServer(({ url }, reply) => {
  if (url === '/') return reply.end(shown);
  const value = Number(url.slice(1));
  shown += value + ' ';
  if (value % 2 === 1) return reply.writeHead(500).end();
  fs.appendFileSync('/committed', value + ' ');
  reply.end();
}).listen(80);`;

const SCENARIO = `cluster:
  plugins: node
  programs:
    Store:
      script: ./store.cjs
      http: 80
      workload:
        model: set
        allow: stale-reads
        operations: { add: { http: "POST /\${{ value }}" }, read: { http: GET / } }
  hosts: { s1: { roles: Store }, c1: {} }
workloads: { users: { workload: node/clients, host: c1 } }
timeline: [{ wait: 5s }]
nemesis: { kinds: [kill], targets: [s1] }`;

test('a dirty read is a finding, whose file fails', async () => {
  const here = explorer({ 'store.cjs': STORE, 'test.yaml': SCENARIO });
  const { code, findings } = await here.explore('test.yaml', '--runs', '1', '--bail');
  expect({ code, findings }).toMatchObject({ code: 1, findings: [{ cause: 'dirty-read' }] });
  expect((await here.run('run', findings[0]!.scenario!.file)).stdout).toContain(' FAIL ');
});
