/** `npm run generate`: writes the lists of the rules, and then the docs. With `--check`, it fails if a file is stale. */

import { spawnSync } from 'node:child_process';
import { buildIfChanged, CODE } from '../build/stages.mjs';
import { ruleLists } from './rule-lists.ts';
import { updateFile } from './update-file.ts';

for (const [file, text] of Object.entries(await ruleLists())) updateFile(file, text);

// Some pages run scenarios, which needs `dist`.
buildIfChanged(CODE);

// The docs are made from those lists, of which this process has loaded the old ones.
const args = [...process.execArgv, 'tools/docs/generate-docs.ts', ...process.argv.slice(2)];
const { status } = spawnSync(process.execPath, args, { stdio: 'inherit' });
if (status !== 0) process.exitCode = 1;
