/**
 * Keeps the values of .env out of the cluster file, which a project commits. Commands and variables are read a second
 * time, with `${{ dotenv.NAME }}` in the place of each value.
 */

import { expandPlaceholders } from '../../../core/plugin/values/placeholders.ts';
import { readVariables } from '../../compose/env-file.ts';
import type { ComposeService } from '../../compose/service.ts';

/** Compose sets these by itself. */
const OWN_VARIABLES = ['PWD', 'COMPOSE_PROJECT_NAME'];

export class DotenvSecrets {
  private readonly values: ReadonlyMap<string, string>;

  constructor(dotenv: string) {
    this.values = readVariables(dotenv, () => undefined);
  }

  /** The same service, in which each variable with a value expands to its placeholder. */
  withReferences(service: ComposeService): ComposeService {
    return service.withLookup(
      (lookup) => (name) =>
        OWN_VARIABLES.includes(name) ? lookup(name) : lookup(name) && `\${{dotenv.${name}}}`,
    );
  }

  /** The text as a run will fill it in. Never write the result to a file. */
  fill(text: string): string {
    return expandPlaceholders(text, (_, name = '') => this.values.get(name) ?? '');
  }
}
