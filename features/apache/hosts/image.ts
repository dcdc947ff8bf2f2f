/** Builds a real host's files from the simulated host's image, replacing simulated programs with launchers. */

import { ARCHIVES } from '../../../core/runner/machines.ts';
import {
  type FileContent,
  type FileTree,
  parseProgramHeader,
} from '../../../core/simulator/host/disk/image.ts';
import { isReadOnly, ROOT_ID } from '../../machine/namespaces/sandbox.ts';
import { SANDBOX_PATHS } from '../agent/protocol.ts';
import type { RealPlugin } from '../plugins.ts';

/**
 * Where the `wget` launcher finds archives. The directory that simulated hosts use for them is read-only on a real
 * host.
 */
const REAL_ARCHIVES = '/var/lib/quorate/archives';

export function buildRealImage(
  trees: readonly FileTree[],
  plugins: readonly RealPlugin[],
): FileTree {
  const files: Record<string, FileContent> = {};
  for (const [simulatedPath, content] of trees.flatMap((tree) => Object.entries(tree))) {
    const path = simulatedPath.replace(ARCHIVES, REAL_ARCHIVES);
    if (isReadOnly(path)) continue;
    const program =
      typeof content === 'object' && 'text' in content && parseProgramHeader(content.text);
    files[path] = program ? { text: launcher(program, plugins), executable: true } : content;
  }

  for (const path of ['/etc/passwd', '/etc/group']) {
    const withSandboxIds = (rootEntry: string) => rootEntry.replaceAll(':0', `:${ROOT_ID}`);
    files[path] = String(files[path]).replace(/^root:x(:0)+/m, withSandboxIds);
  }
  return files;
}

function launcher(program: string, plugins: readonly RealPlugin[]): string {
  const real = plugins.find(({ launchers }) => launchers.includes(program));
  if (real) return `#!/bin/bash\n. ${SANDBOX_PATHS.plugins}/${real.plugin}/bin/${program}\n`;
  return `#!/bin/bash\n. ${SANDBOX_PATHS.plugins}/linux/lib.sh\nunsupported ${program}\n`;
}
