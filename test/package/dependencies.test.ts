/** docs/reference/dependencies.md lists exactly the runtime dependencies of the package. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const ROW = /^\| `([^`]+)` \| (\d[\w.-]+) \| (\d+) kB \| (.+) \|$/gm;

test('every runtime dependency has its exact version, its size and a reason', () => {
  const { dependencies } = JSON.parse(readFileSync('package.json', 'utf8')) as {
    dependencies: Record<string, string>;
  };
  const page = readFileSync('docs/reference/dependencies.md', 'utf8');
  const rows = [...page.matchAll(ROW)];
  expect(Object.fromEntries(rows.map(([, name, version]) => [name, version]))).toEqual(
    dependencies,
  );
  expect(rows.map(([, name]) => name)).toEqual(Object.keys(dependencies).sort());
  expect(rows.filter(([, , , , why = '']) => why.length < 5)).toEqual([]);
});

test('every bundled package has its exact version', () => {
  const { devDependencies } = JSON.parse(readFileSync('package.json', 'utf8'));
  const page = readFileSync('docs/reference/dependencies.md', 'utf8');
  const rows = [...page.matchAll(/^\| `([^`]+)` \| (\d[\w.-]+) \| [^|]+ \|$/gm)];

  expect(rows.length).toBeGreaterThan(0);
  for (const [, name, version] of rows) expect(devDependencies[name!]).toBe(version);
});
