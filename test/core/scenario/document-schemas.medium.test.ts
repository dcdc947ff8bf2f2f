/** The JSON Schema of a plugin's file is read by the draft that it names. */

import { expect, test } from 'vitest';
import { folderWith } from '../../features/import/support.ts';
import { quorate } from '../../support/cli.ts';

test.each([
  ['http://json-schema.org/draft-07/schema#', 'dependencies'],
  ['https://json-schema.org/draft/2019-09/schema', 'dependentRequired'],
  ['https://json-schema.org/draft/2020-12/schema', 'dependentRequired'],
])('a %s document schema is enforced', async ($schema, keyword) => {
  const file = { schema: { $schema, [keyword]: { user: ['group'] } }, contents: {} };
  const plugin = { name: 'shop', summary: 'Has a file', configuration: { 'shop.yaml': file } };
  const cluster = (keys: string) =>
    `plugins: [./shop.mjs]\nhosts: [a]\nconf: { shop.yaml: { ${keys} } }\n`;
  const folder = folderWith({
    'shop.mjs': `import { definePlugin } from 'quorate/plugin'; export default definePlugin(${JSON.stringify(plugin)});`,
    'right.yaml': cluster('user: a, group: b'),
    'wrong.yaml': cluster('user: a'),
  });
  expect(await quorate(['validate', 'right.yaml'], {}, folder)).toMatchObject({ code: 0 });
  const { stdout, stderr } = await quorate(['validate', 'wrong.yaml'], {}, folder);
  expect(stdout + stderr).toContain('group');
});
