/**
 * Keeps the secrets of .env out of the cluster file, which a project commits. The project is read a second time, with
 * `${{ dotenv.NAME }}` as the value of each secret, and commands and variables are taken from that reading.
 */

import { generatedKeysIn, mayBeSecret } from '../../../core/base/util/secret-names.ts';
import { expandPlaceholders } from '../../../core/plugin/values/placeholders.ts';
import { SecretMask } from '../../../report/redaction/secret-mask.ts';
import { ImportInput } from '../../import/input.ts';
import type { Project } from '../../import/sources/compose-files.ts';
import { ComposeModel } from '../../import/sources/compose-model.ts';
import { readVariables } from '../../import/sources/env-file.ts';

/** A key or an option, and the variable that follows it: `PASSWORD: ${A}` or `--requirepass $A`. */
const VARIABLE_AFTER_KEY = /([\w-]+)["']?[\s:=,]+["']?\$\{?(\w+)/g;

const OPTION = /--[\w-]+/g;

export class DotenvSecrets {
  readonly model: ComposeModel;
  private readonly values: ReadonlyMap<string, string>;

  constructor(
    plain: ComposeModel,
    { files, directory }: Pick<Project, 'files' | 'directory'>,
    dotenv: string,
  ) {
    this.values = readVariables(dotenv, () => undefined);

    const text = [...plain.files].map((file) => plain.input.text(file)).join('\n');
    const usedAsSecrets = [...text.matchAll(VARIABLE_AFTER_KEY)].flatMap(([, key, name]) =>
      mayBeSecret(key!, '') ? name : [],
    );
    const isSecret = ([name, value]: readonly [string, string]) =>
      mayBeSecret(name, value) ||
      generatedKeysIn(value).length > 0 ||
      usedAsSecrets.includes(name) ||
      value.match(OPTION)?.some((option) => mayBeSecret(option, '')) ||
      new SecretMask({ [name]: value }).secrets.size > 0;

    const secrets = [...this.values].filter((pair) => pair[1] !== '' && isSecret(pair));
    const placeholders = new Map(secrets.map(([name]) => [name, `\${{dotenv.${name}}}`]));
    this.model = new ComposeModel(new ImportInput(files[0]!), files, directory, placeholders);
  }

  /** Whether the words of both readings mean the same. They do not if Compose splits a secret at its blanks. */
  isEquivalent(masked: readonly string[], plain: readonly string[]): boolean {
    const filled = masked.map((word) =>
      expandPlaceholders(word, (_, name = '') => this.values.get(name) ?? ''),
    );
    return filled.length === plain.length && filled.every((word, at) => word === plain[at]);
  }
}
