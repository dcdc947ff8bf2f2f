/** What a test file is about, as far as its place in the tree tells. */

import { posix } from 'node:path';
import { globSync } from 'tinyglobby';

/** Each subdirectory of these is a component of its own, such as `features/explore`. */
const SPLIT_DIRECTORIES = ['core', 'features', 'plugins', 'tools'];

/** For the directories of `test/` whose sources are not just the directory of the same name. */
const OTHER_SOURCES: Readonly<Record<string, readonly string[]>> = {
  apache: ['plugins'],
  'features/apache': ['features/apache', 'features/machine'],
  'features/import': [
    'features/import',
    'features/compose',
    'features/source-files',
    'features/project',
  ],
  'features/live': ['features/live', 'features/serve'],
  'features/serve': ['features/serve', 'features/live'],
  'features/services': [
    'features/services',
    'features/machine',
    'features/live',
    'features/compose',
    'plugins/programs',
  ],
  'node-apis': ['core/workers', 'plugins/node'],
  types: ['core/plugin', 'core/result', 'features/test-api'],
  package: ['package.json', 'bin', 'templates', 'examples', 'tools/build'],
  'plugins/bad-values': ['plugins'],
  'plugins/keys': ['plugins'],
  'plugins/node': ['plugins/node', 'plugins/programs'],
  'plugins/operator-commands': ['plugins'],
  real: ['features/apache', 'features/compare'],
  tools: ['tools', '.ci', '.github'],
  wording: ['tools/scramble'],
};

const helpersByComponent = new Map<string, string[]>();

/**
 * The paths whose change touches a test file. For `test/features/explore/storm/a.long.test.ts`, these are the file
 * itself, `features/explore`, and the helpers in `test/features/explore`, but not the other test files there.
 */
export function subjectsOf(testFile: string): string[] {
  const [, top = '', below = ''] = posix.dirname(testFile).split('/');
  const component = SPLIT_DIRECTORIES.includes(top) ? posix.join(top, below) : top;

  const helpers = helpersByComponent.getOrInsertComputed(component, () =>
    globSync([`test/${component}/**`, '!**/*.test.ts']),
  );
  return [testFile, ...(OTHER_SOURCES[component] ?? [component]), ...helpers];
}
