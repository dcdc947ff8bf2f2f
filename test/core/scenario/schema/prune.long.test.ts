/** `validate` checks files against a pruned schema, which must find what the published one finds. */

import { readFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { buildSchema, buildUncompactedSchema } from '../../../../core/scenario/schema/index.ts';
import { keysIn } from '../../../../core/scenario/schema/prune.ts';
import { compileSchema } from '../../../../core/scenario/schema/published.ts';
import { builtInRegistry } from '../../../support/built-in.ts';

function readIfYaml(file: string): unknown {
  try {
    return parse(readFileSync(file, 'utf8'), { merge: true, logLevel: 'error' });
  } catch {
    return undefined;
  }
}

test('pruning changes no mismatch of the invalid scenarios', async () => {
  const registry = await builtInRegistry();
  const published = compileSchema(buildSchema('scenario', registry));
  const schema = buildUncompactedSchema('scenario', registry);
  let rejected = 0;
  for (const file of globSync('test/golden/language/*.yaml')) {
    const data = readIfYaml(file);
    const mismatches = published(data);
    if (data !== undefined && mismatches.length > 0) rejected++;
    expect.soft(compileSchema(schema, keysIn([data]))(data), file).toEqual(mismatches);
  }
  expect(rejected).toBeGreaterThan(20);
});
