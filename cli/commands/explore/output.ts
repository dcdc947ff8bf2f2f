/** Writes the findings of an exploration, for `explore` and `merge-reports`. */

import { statSync } from 'node:fs';
import { isReplaceable, withChecksum } from '../../../core/base/output/checksums.ts';
import { writeOutput } from '../../../core/base/output/outputs.ts';
import { withWriteErrors } from '../../../core/base/output/write-file.ts';
import { tryRead } from '../../output/outputs.ts';

/**
 * Writes a finding to `NAME.yaml`, or to `NAME.2.yaml` and so on if that file is the user's. Returns the path.
 * A suffix such as `-2` would not do, since it names another finding.
 * @throws QuorateError command-line/unwritable
 */
export function saveFinding(preferredPath: string, text: string): string {
  for (let number = 1; ; number++) {
    const path = number === 1 ? preferredPath : preferredPath.replace(/yaml$/, `${number}.yaml`);
    if (withWriteErrors(path, () => isReplaceable(path))) {
      writeOutput(path, text, 'hash');
      return path;
    }

    // An input, or a finding without a checksum, may be this very finding.
    const existing = statSync(path).isFile() && tryRead(path)?.replaceAll('\r', '');
    if (existing === text || existing === withChecksum(text, 'hash')) return path;
  }
}
