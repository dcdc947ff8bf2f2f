/** An error that carries all problems of a configuration file, and the source text for showing excerpts. */

import type { Problem } from '../../core/plugin/values/source.ts';

export class ConfigProblems extends Error {
  constructor(
    readonly problems: readonly Problem[],
    readonly sources: ReadonlyMap<string, string>,
  ) {
    super(problems.map(({ message }) => message).join('; '));
    this.name = 'ConfigProblems';
  }
}
