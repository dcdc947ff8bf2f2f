/** What tells a script that its host is Debian 12. */

import type { FileTree, System } from '../../core/plugin/index.ts';
import { parseProgramHeader } from '../../core/plugin/internal.ts';
import { hasPermission } from './lib/accounts.ts';
import { resolvePath } from './lib/paths.ts';

export const DEBIAN = {
  name: 'Debian GNU/Linux',
  release: '12',
  codename: 'bookworm',
  description: 'Debian GNU/Linux 12 (bookworm)',
} as const;

const OS_RELEASE = `PRETTY_NAME="${DEBIAN.description}"
NAME="${DEBIAN.name}"
VERSION_ID="${DEBIAN.release}"
VERSION="${DEBIAN.release} (${DEBIAN.codename})"
VERSION_CODENAME=${DEBIAN.codename}
ID=debian
HOME_URL="https://www.debian.org/"
SUPPORT_URL="https://www.debian.org/support"
BUG_REPORT_URL="https://bugs.debian.org/"
`;

export const RELEASE_FILES: FileTree = {
  '/usr/lib/os-release': OS_RELEASE,
  '/etc/os-release': { linkTo: '../usr/lib/os-release' },
  // The point release that has the kernel which `uname` names.
  '/etc/debian_version': `${DEBIAN.release}.5\n`,
  '/etc/issue': `${DEBIAN.name} ${DEBIAN.release} \\n \\l\n\n`,
  '/etc/issue.net': `${DEBIAN.name} ${DEBIAN.release}\n`,
};

const RED_HAT_PROGRAMS = ['chkconfig', 'dnf', 'getenforce', 'setenforce', 'yum'];

/**
 * Whether the path is that of a program which hosts have only for scripts that were written for Red Hat. A call of it
 * works. But a script that tests for it, as with `command -v chkconfig`, asks which system it is on, and must not find
 * it. The user's own program of that name is found as usual.
 */
export function isHiddenFromTests(sys: System, path: string): boolean {
  const absolute = resolvePath(sys.cwd, path);
  const name = absolute.slice(absolute.lastIndexOf('/') + 1);
  if (!RED_HAT_PROGRAMS.includes(name) || !sys.disk.exists(absolute)) return false;

  const isReadable =
    sys.disk.stat(absolute).kind === 'file' && hasPermission(sys, absolute, 'read');
  return isReadable && parseProgramHeader(sys.disk.readText(absolute)) === name;
}
