/**
 * Keeps the values of .env out of the cluster file, which a project commits. Commands and variables are read a second
 * time, with `${{ dotenv.NAME }}` in the place of each value.
 */

import { expandPlaceholders } from '../../../core/plugin/values/placeholders.ts';
import { ComposeField, type ComposeModel } from '../../import/sources/compose-model.ts';
import { readVariables, type VariableLookup } from '../../import/sources/env-file.ts';

/** Compose sets these by itself. */
const OWN_VARIABLES = ['PWD', 'COMPOSE_PROJECT_NAME'];

export class DotenvSecrets {
  private readonly values: ReadonlyMap<string, string>;

  constructor(
    private readonly model: ComposeModel,
    dotenv: string,
  ) {
    this.values = readVariables(dotenv, () => undefined);
  }

  /** The same field, in which each variable with a value expands to its placeholder. */
  withReferences({ definitions }: ComposeField): ComposeField {
    const referring = definitions.map(({ value, scope }) => {
      const lookup: VariableLookup = (name) =>
        OWN_VARIABLES.includes(name)
          ? scope.lookup(name)
          : scope.lookup(name) && `\${{dotenv.${name}}}`;
      return { value, scope: { ...scope, lookup } };
    });
    return new ComposeField(this.model, referring);
  }

  /** The text as a run will fill it in. Never write the result to a file. */
  fill(text: string): string {
    return expandPlaceholders(text, (_, name = '') => this.values.get(name) ?? '');
  }
}
