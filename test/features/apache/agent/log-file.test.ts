/** How the agent of a real host follows the log of a daemon. */

import { appendFileSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { LogFile } from '../../../../features/apache/agent/log-file.ts';
import { NO_BASH } from '../../../support/system.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-log-file-'));
afterAll(() => rmSync(folder, { recursive: true }));

test.skipIf(NO_BASH)(
  'the lines from before a reboot are not read again, but all of a new file are',
  () => {
    const path = join(folder, 'daemon.log');
    writeFileSync(path, 'online\n');
    const log = new LogFile(path, 'online\n'.length);
    appendFileSync(path, 'starting\nonl');
    expect(log.newLines()).toEqual(['starting']);
    appendFileSync(path, 'ine\n');
    expect(log.newLines()).toEqual(['online']);
    renameSync(path, `${path}.1`);
    writeFileSync(path, 'again\n');
    log.reopen();
    expect(log.newLines()).toEqual(['again']);
  },
);
