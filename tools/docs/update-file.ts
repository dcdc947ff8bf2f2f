/** Brings a generated file up to date. With `--check`, it writes nothing, and makes the script fail instead. */

import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';

export function updateFile(file: string, text: string): void {
  if (existsSync(file) && readFileSync(file, 'utf8') === text) return;

  if (process.argv.includes('--check')) {
    process.stdout.write(`${file} is not what the code says; run \`npm run generate\`\n`);
    process.exitCode = 1;
    return;
  }
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
  process.stdout.write(`wrote ${file}\n`);
}
