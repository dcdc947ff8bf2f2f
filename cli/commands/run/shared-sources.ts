/** Chooses and reduces the files that an HTML report embeds. */

import { unique } from '../../../core/base/util/lists.ts';
import {
  type LoadedFiles,
  type LoadOptions,
  loadProject,
} from '../../../features/project/load-project.ts';
import type { SecretMask } from '../../../report/redaction/secret-mask.ts';
import { type RedactedSources, redactForPage } from '../../../report/redaction/sources.ts';

export async function sharedSources(
  loaded: LoadedFiles,
  mask: SecretMask,
  options: LoadOptions,
): Promise<RedactedSources> {
  return redactForPage(await withoutInvalidFiles(loaded, options), mask);
}

/** An invalid file cannot be reduced, since it is unknown which parts of it are configuration. */
async function withoutInvalidFiles(
  loaded: LoadedFiles,
  options: LoadOptions,
): Promise<LoadedFiles> {
  if (loaded.problems.length === 0) return loaded;
  const valid = unique(loaded.scenarios.map(({ file }) => file));
  return valid.length > 0 ? loadProject(valid, options) : { ...loaded, sources: new Map() };
}
