/** Calls `play` of a build, as a test does, but without the start of a test runner. Arguments: DIST SCENARIO RUNS. */

import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

const [build, scenario, runs] = process.argv.slice(2);
const { play } = await import(pathToFileURL(join(build, 'features/test-api/index.js')).href);

for (let seed = 1; seed <= Number(runs); seed++) {
  const run = await play(scenario, { seed });
  run.expectPassed();
}
