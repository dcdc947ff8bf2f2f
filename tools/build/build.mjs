/** `npm run build`. With `--if-changed`, it leaves out the stages that are up to date. */

import { build, buildIfChanged, CODE, DECLARATIONS } from './stages.mjs';

const run = process.argv.includes('--if-changed') ? buildIfChanged : build;
for (const stage of [CODE, DECLARATIONS]) run(stage);
