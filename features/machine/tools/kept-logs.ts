/** `--keep-logs`: copies the logs of real hosts out of their scratch folders, before these are removed. */

import { existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join, parse } from 'node:path';
import {
  createParentDirectory,
  replaceFile,
  withWriteErrors,
} from '../../../core/base/output/write-file.ts';

/** The logs of daemons, workloads and containers. */
const LOG_NAME = /\.(log|out)$|^(syslog|stdout|stderr)$/;

/**
 * Creates `FOLDER/NAME` for the scenario file `NAME.yaml`, or `NAME-2` and so on, so that no earlier run is replaced.
 * @throws QuorateError command-line/unwritable
 */
export function createLogDirectory(directory: string, scenarioFile: string): string {
  const preferredPath = join(directory, parse(scenarioFile).name);
  let path = preferredPath;
  for (let number = 2; existsSync(path); number++) path = `${preferredPath}-${number}`;
  withWriteErrors(path, () => mkdirSync(path, { recursive: true }));
  return path;
}

/**
 * Call only when all processes of the host have ended, so that none can put a link in the place of a log.
 * @throws QuorateError command-line/unwritable
 */
export function copyLogs(root: string, directory: string): void {
  for (const path of logsBelow(root, '')) {
    const content = unlessUnreadable(() => readFileSync(join(root, path)));
    if (!content?.length) continue;
    const copy = join(directory, path);
    createParentDirectory(copy);
    replaceFile(copy, content);
  }
}

/** Follows no link, since outside its host a link leads to the files of this machine. */
function logsBelow(root: string, directory: string): string[] {
  const entries = unlessUnreadable(() =>
    readdirSync(join(root, directory), { withFileTypes: true }),
  );
  return (entries ?? []).flatMap((entry) => {
    const path = join(directory, entry.name);
    if (entry.isDirectory()) return logsBelow(root, path);
    return entry.isFile() && LOG_NAME.test(entry.name) ? path : [];
  });
}

/** A scenario may have taken all permissions from a file or folder. */
function unlessUnreadable<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
