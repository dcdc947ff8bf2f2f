/** Reports a source with more hosts than a cluster may have, at the place where it has them. */

import type { Span } from '../../core/plugin/values/source.ts';
import { TooManyHosts } from './host-names.ts';
import type { ImportInput } from './input.ts';

/** Reports a `TooManyHosts` error as a problem in the source. Rethrows any other error. */
export function reportTooManyHosts(error: unknown, input: ImportInput): void {
  if (!(error instanceof TooManyHosts)) throw error;
  input.report(error.code, error.facts, placeOfHost(error.host, input));
}

/** Where the source names the host, or else its group: `worker` for the replica `worker-7`. */
function placeOfHost(name: string, input: ImportInput): Span {
  for (const word of [name, name.replace(/-\d+$/, '')]) {
    for (const path of input.readPaths) {
      const offset = input.text(path)?.indexOf(word) ?? -1;
      if (offset >= 0) return input.at(path, offset);
    }
  }
  return input.at(input.file ?? input.readPaths[0] ?? input.path);
}
