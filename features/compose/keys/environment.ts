/** `environment` and `env_file`. */

import type { Span } from '../../../core/plugin/values/source.ts';
import type { DocumentNode } from '../../source-files/document.ts';
import { readEnvFile } from '../env-file.ts';
import type { ComposeField } from '../fields/field.ts';
import type { ComposeModel } from '../fields/model.ts';
import { escapeVariables, type Variable, type VariableLookup } from '../variables.ts';

const NAME_AND_VALUE = /^([^=]+)(?:=(.*))?$/s;
const OCTAL_PREFIX = /^0(?=[0-7]+$)/;

/** An item of `env_file`, in its short or its long syntax. */
export class EnvFile {
  readonly #item: ComposeField;
  readonly #path: ComposeField;

  constructor(item: ComposeField) {
    this.#item = item;
    this.#path = item.isMap ? item.get('path') : item;
  }

  get at(): Span {
    return this.#item.at();
  }

  /** Undefined if the item names no file. */
  get path(): string | undefined {
    return this.#path.exists ? this.#path.path : undefined;
  }

  get writtenPath(): string {
    return this.#path.text ?? '';
  }

  get pathAt(): Span {
    return this.#path.at();
  }

  get isRequired(): boolean {
    return this.#item.get('required').text !== 'false';
  }

  /** Whether its values are taken literally, including their quotes. */
  get isRaw(): boolean {
    return this.#item.get('format').text === 'raw';
  }

  /** The variables of the project. */
  get lookup(): VariableLookup {
    return this.#item.scope.lookup;
  }
}

export function envFilesOf(service: ComposeField): EnvFile[] {
  return service.get('env_file').items.map((item) => new EnvFile(item));
}

/** `environment` overrides `env_file`, whose values may refer to `environment`. */
export function readAllVariables(
  service: ComposeField,
  { input, unset, envFiles }: ComposeModel,
): { variables: Map<string, Variable>; missingFiles: EnvFile[] } {
  const environment = readEnvironment(service);
  const variables = new Map<string, Variable>();
  const earlier = new Map<string, string>();
  const missingFiles: EnvFile[] = [];

  for (const file of envFilesOf(service)) {
    const { path } = file;
    if (path === undefined) continue;

    if (input.readRequired(path) === undefined && file.isRequired) missingFiles.push(file);
    envFiles.add(path);

    const lookUpOutsideFile = (name: string) => file.lookup(name) ?? environment.get(name)?.value;
    const options = { earlier, isRaw: file.isRaw, unset };
    for (const [name, variable] of readEnvFile(input, path, lookUpOutsideFile, options)) {
      variables.set(name, variable);
      earlier.set(name, variable.value);
    }
  }

  for (const [name, variable] of environment) {
    if (variable) variables.set(name, variable);
    else variables.delete(name);
  }
  return { variables, missingFiles };
}

/** Reads `environment`. A variable without a value takes the project's value, or is unset if there is none. */
export function readEnvironment(service: ComposeField): Map<string, Variable | undefined> {
  const variables = new Map<string, Variable | undefined>();
  const { each } = service.get('environment');
  for (const [at, definition] of each.entries()) {
    // Compose resets a variable only in a map, and the first merge turns the map into a list.
    const canReset = at === 1 && each[0]!.isMap;
    const { value: written, scope } = definition.definitions[0]!;
    const body = service.definitions.find(({ value }) => value.get('environment').is(written))!;
    const set = setterIn(body.value);
    const put = (name: string, place: DocumentNode, value = scope.lookup(name)) =>
      variables.set(name, value === undefined ? undefined : { value, at: () => place.at(), set });

    for (const [name, value] of written.entries) {
      const text = scalarOf(definition.get(name), value);
      if (value.tag !== '!reset') put(name, value, text);
      else if (canReset) variables.delete(name);
    }

    for (const item of written.isMap ? [] : definition.items) {
      const [, name, value] = NAME_AND_VALUE.exec(item.text ?? '') ?? [];
      if (name !== undefined) put(name, item.definitions[0]!.value, value);
    }
  }

  return variables;
}

function scalarOf({ text }: ComposeField, written: DocumentNode): string | undefined {
  const isInterpolated = text !== written.text;
  return written.isPlain && !isInterpolated ? normalizeScalar(text) : text;
}

/** Mimics Compose, which parses an unquoted value as YAML and prints it again: `022` becomes 18. */
function normalizeScalar(text: string | undefined): string | undefined {
  if (text === undefined || /^-?[1-9]\d*$/.test(text)) return text;
  if (/^(True|TRUE|False|FALSE)$/.test(text)) return text.toLowerCase();
  const number = Number(text.replaceAll('_', '').replace(OCTAL_PREFIX, '0o'));
  return /^[-+.]?\d/.test(text) && Number.isFinite(number) ? String(number) : text;
}

/** Returns a function that sets a variable in the `environment` of a service, which is a map, a list or missing. */
export function setterIn(service: DocumentNode): Variable['set'] {
  return (files, name, value) =>
    files.change(service.file, (text) => {
      const environment = service.get('environment').findIn(text);
      if (environment.isMap || !environment.exists)
        return service.withEntry(text, ['environment', name], escapeVariables(value));
      const line = `${name}=${escapeVariables(value)}`;
      const item = environment.items.findLast((other) => other.text?.split('=')[0] === name);
      return item ? item.withScalar(text, () => line) : environment.withItem(text, line);
    });
}
