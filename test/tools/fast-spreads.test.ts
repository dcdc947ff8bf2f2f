/** The build rewrites object literals that begin with a spread. */

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';

test('only object literals that begin with a spread change, and they keep their value', async () => {
  const plugin = pathToFileURL(resolve('tools/build/fast-spreads.mjs')).href;
  const { withoutLeadingSpreads } = await import(plugin);
  const code = `(() => {
    const text = 'é😀 { ...a, b }';
    const { ...a } = { x: 1, y: 2 };
    return { ...{ ...a, z: 3 }, x: 0, text, copy: { ...a }, later: { w: 1, ...a } };
  })()`;
  const changed: string = withoutLeadingSpreads(code, 'example.ts');
  expect(changed.match(/__proto__/g)).toHaveLength(3);
  const [before, after] = [code, changed].map((text) => new Function(`return ${text}`)());
  expect(after).toStrictEqual(before);
  expect(Object.keys(after)).toEqual(Object.keys(before));
});

test('the minifier keeps the change', () => {
  const [script] = globSync('dist/core/shared/hdfs-ha-*.cjs');
  expect(readFileSync(script!, 'utf8').includes('{__proto__:Object.prototype,...')).toBe(true);
});
