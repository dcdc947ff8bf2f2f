/** Refuses a source with more hosts than a cluster may have, before their files are compared. */

import { SIZE_LIMITS } from '../errors/limits.ts';
import type { Span } from '../plugin/values/source.ts';
import { ImportAborted } from './draft.ts';
import { type HostRegistry, TooManyReplicas } from './hosts.ts';
import type { ImportInput } from './input.ts';

/** @throws ImportAborted */
export function checkHostCount(hosts: HostRegistry, input: ImportInput): void {
  const limit = SIZE_LIMITS.hosts.most;
  // The import adds a host for clients.
  const first = hosts.all[limit - 1];
  if (!first) return;
  input.report('cluster/too-many-hosts', { limit }, placeOfHost(first.name, input));
  throw new ImportAborted({ problems: input.problems, sources: input.sources.texts });
}

/** Reports a group that is too large, and throws any other error again. */
export function reportTooManyReplicas(error: unknown, input: ImportInput): undefined {
  if (!(error instanceof TooManyReplicas)) throw error;
  return input.report('import/too-many-hosts', error.facts, placeOfHost(error.facts.name, input));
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
