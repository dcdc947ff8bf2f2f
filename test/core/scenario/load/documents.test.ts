/** A role's configuration in YAML or JSON, checked with the JSON Schema of its plugin. */

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, it } from 'vitest';
import { validate } from './directory.ts';

const example = (name: string): string => readFileSync(`clusters/custom-role/${name}`, 'utf8');
const FILES = {
  'orders.ts': example('orders.ts').replace(
    "from 'quorate/plugin'",
    `from ${JSON.stringify(resolve('dist/core/plugin/index.js'))}`,
  ),
  'orders.schema.json': example('orders.schema.json'),
};
const cluster = (conf: string): string =>
  `plugins: [./orders.ts]\nhosts: { m1: { roles: OrderDesk } }\nconf:\n  orders.yaml: ${conf}\n`;

it('all invalid values in a document are reported at once, with line and column', async () => {
  const { code, stdout, stderr } = await validate({
    ...FILES,
    'cluster.yaml': cluster('./orders.yaml'),
    'orders.yaml': 'prot: 7000\nport: seven\nstock:\n  lamp: { pieces: -1, size: smal }\n',
  });
  const said = stdout + stderr;
  expect(code, said).toBe(2);
  expect(said).toMatch(
    /orders\.yaml:1:1 .*`prot` is not a known key.*\n[\s\S]*?did you mean `port`\?/,
  );
  expect(said).toMatch(/orders\.yaml:2:7 .*`port` must be integer, not `seven`/);
  expect(said).toMatch(/orders\.yaml:4:19 .*`stock\.lamp\.pieces` must be >= 0/);
  expect(said).toMatch(/orders\.yaml:4:29 [\s\S]*?did you mean `small`\?/);
});

it('values that a cluster overrides are validated at their location in the cluster file', async () => {
  const { code, stdout, stderr } = await validate({
    ...FILES,
    'cluster.yaml': cluster('[./orders.yaml, { port: 70000, stock: { lamp: { pieces: 2 } } }]'),
    'orders.yaml': 'port: 7000\nstock: {}\n',
  });
  expect(code).toBe(2);
  expect(stdout + stderr).toMatch(/cluster\.yaml:4:40 .*`port` must be <= 65535/);
  expect(stdout + stderr).toContain('1 problem');
});

it('an unreadable schema is reported', async () => {
  const { code, stdout, stderr } = await validate({
    'orders.ts': FILES['orders.ts'],
    'cluster.yaml': cluster('{ port: 1, stock: {} }'),
  });
  expect(code).toBe(2);
  expect(stdout + stderr).toMatch(
    /JSON Schema of its file `orders\.yaml` cannot be used: .*does not exist/,
  );
});
