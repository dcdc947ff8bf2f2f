/**
 * What a shell could not run on a host that stands for a container, whose image may have it. An import reads this
 * record, since a script can send its errors anywhere.
 */

import type { Disk } from '../../simulator/host/system.ts';

/** Only hosts that have this file record anything. Each line is a {@link Lack} as JSON. */
export const LACKS_FILE = '/quorate/lacks';

export interface Lack {
  /** `syntax` and `usage`: the shell, or the program `name`, does not understand what it was given. */
  readonly kind: 'program' | 'file' | 'variable' | 'syntax' | 'usage' | 'failure';
  readonly name: string;
}

export function recordLack(
  disk: Pick<Disk, 'exists' | 'append'>,
  kind: Lack['kind'],
  name: string,
): void {
  if (disk.exists(LACKS_FILE)) disk.append(LACKS_FILE, `${JSON.stringify({ kind, name })}\n`);
}
