/** File access on a real host: installs its image, edits `/etc/hosts`, and reads files that may vanish. */

import {
  existsSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { hostname } from 'node:os';
import { dirname } from 'node:path';
import type { FileContent } from '../../../core/simulator/host/disk/image.ts';
import {
  type AddressChange,
  HOSTS_FILE,
  updateHostsFile,
} from '../../../core/simulator/host/network/address-change.ts';

export function installFiles(files: Readonly<Record<string, FileContent>>): void {
  const links: [string, string][] = [];
  for (const [path, given] of Object.entries(files)) {
    const content: Exclude<FileContent, string> =
      typeof given === 'string' ? { text: given } : given;
    mkdirSync('directory' in content ? path : dirname(path), { recursive: true });
    if ('sameAs' in content) links.push([path, content.sameAs]);
    else if ('linkTo' in content) links.push([path, content.linkTo]);
    else if ('text' in content) {
      const { text, executable, mode = executable ? 0o755 : 0o644 } = content;
      writeFileSync(path, text, { mode });
    }
  }

  for (const [path, target] of links) {
    // Through an earlier link, the path may already be the target, which must not be removed.
    if (existsSync(path) && existsSync(target) && realpathSync(path) === realpathSync(target))
      continue;
    rmSync(path, { recursive: true, force: true });
    symlinkSync(target, path);
  }
}

/** Updates `/etc/hosts` atomically, so that a lookup never reads a partial file. */
export function changeHostsFile(change: AddressChange): void {
  const text = readTextIfExists(HOSTS_FILE);
  if (text === undefined) return;
  writeFileSync(`${HOSTS_FILE}.new`, updateHostsFile(text, change, hostname()), { flush: true });
  renameSync(`${HOSTS_FILE}.new`, HOSTS_FILE);
}

export function readTextIfExists(path: string): string | undefined {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return undefined;
  }
}
