/** Plays the scenario files that it is given through `quorate/test`, in a plain Node process. */

import { playAll } from 'quorate/test';

for (const file of process.argv.slice(2)) {
  for (const run of await playAll(file)) {
    if (run.skipped === undefined) run.expectPassed();
    process.stdout.write(`played ${file}\n`);
  }
}
