/** Decides whether the process of a round may run the next one. */

import { isShareable } from '../../../../core/plugin/loading/fresh-plugin.ts';
import { hasLastingEffects } from '../../../../core/plugin/loading/lasting-effects.ts';
import type { ClusterModel } from '../../../../core/scenario/model.ts';
import { isCodeConfig } from '../../../../features/config/find.ts';
import { REPORTER_NAMES } from '../../../../report/reporters/registry.ts';
import type { Invocation } from '../invocation.ts';

/**
 * Whether the round may have loaded code of the user that Node does not evaluate again, so that its variables would
 * keep their values: a reporter, settings written as code, or a plugin that has a top-level `await` or failed to load.
 */
export function hasLastingCode({ flags, config, loaded }: Invocation): boolean {
  const plugins = [...loaded.registries.values()].flatMap(({ plugins }) => plugins);
  return (
    (flags.reporter ?? []).some(({ name }) => !REPORTER_NAMES.includes(name)) ||
    (config !== undefined && isCodeConfig(config.file)) ||
    !plugins.every(isShareable) ||
    loaded.problems.some(({ code }) => code.startsWith('plugin/'))
  );
}

/** Whether this process may also run the round after an edit of code. The runtime of Node programs caches their modules. */
export function isCodeReloadable(clusters: readonly ClusterModel[]): boolean {
  const hasNodeProgram = ({ programs = [] }: ClusterModel) => programs.some(({ script }) => script);
  return !hasLastingEffects() && !clusters.some(hasNodeProgram);
}
