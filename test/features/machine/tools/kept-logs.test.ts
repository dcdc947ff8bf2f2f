/** What `--keep-logs` copies out of the folders of real hosts. */

import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { globSync } from 'tinyglobby';
import { afterAll, expect, it } from 'vitest';
import { copyLogs, createLogDirectory } from '../../../../features/machine/tools/kept-logs.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-logs-'));
afterAll(() => rmSync(folder, { recursive: true }));

it.runIf(process.platform === 'linux')('copies logs, but no data and nothing behind a link', () => {
  const [root, outside, kept] = [
    join(folder, 'root'),
    join(folder, 'outside'),
    join(folder, 'kept'),
  ];
  for (const path of [join(root, 'logs'), outside]) mkdirSync(path, { recursive: true });
  for (const name of ['a.log', 'a.out', 'syslog', 'log.100000001'])
    writeFileSync(join(root, 'logs', name), 'text');
  writeFileSync(join(outside, 'private.log'), 'text');
  symlinkSync(outside, join(root, 'linked'));
  symlinkSync(join(outside, 'private.log'), join(root, 'linked.log'));
  copyLogs(root, join(kept, 'm1'));
  expect(globSync('**', { cwd: kept }).sort()).toEqual([
    'm1/logs/a.log',
    'm1/logs/a.out',
    'm1/logs/syslog',
  ]);
});

it('each run gets a new folder', () => {
  const names = [1, 2].map(() => basename(createLogDirectory(join(folder, 'runs'), 'a/cut.yaml')));
  expect(names).toEqual(['cut', 'cut-2']);
});
