/** The untyped tree of a Compose project. Only features/compose reads it. */

import { resolve } from 'node:path';
import type { Span } from '../../../core/plugin/values/source.ts';
import type { DocumentNode } from '../../source-files/document.ts';
import type { ImportInput } from '../../source-files/input.ts';
import { interpolate, type OnUnsetVariable, TOO_LARGE, type VariableLookup } from '../variables.ts';

/** Where a field reports the variables that it cannot expand. */
export interface VariableLog {
  readonly input: ImportInput;
  /** Variables that were used, and have no value. */
  readonly unset: Set<string>;
  readonly isMuted: boolean;
}

/** The context in which paths and variables of a file are resolved. An included file has its own. */
export interface ComposeScope {
  /** The folder that relative paths are resolved against. */
  readonly directory: string;
  readonly lookup: VariableLookup;
}

export interface FieldDefinition {
  readonly value: DocumentNode;
  readonly scope: ComposeScope;
}

/** A key path in the project, with its definitions from all files. Later ones override earlier ones. */
export class ComposeField {
  constructor(
    private readonly log: VariableLog,
    readonly definitions: readonly FieldDefinition[],
  ) {}

  get(key: string, ...more: readonly string[]): ComposeField {
    let kept: FieldDefinition[] = [];
    for (const { value: parent, scope } of this.definitions) {
      if (!parent.has(key)) continue;
      const value = parent.get(key);
      if (value.tag === '!reset' || value.tag === '!override') kept = [];
      if (value.tag !== '!reset') kept.push({ value, scope });
    }
    const field = new ComposeField(this.log, kept);
    return more.reduce((parent, step) => parent.get(step), field);
  }

  /** The last definition, for fields that Compose replaces instead of merging. */
  get last(): ComposeField {
    return new ComposeField(this.log, this.definitions.slice(-1));
  }

  /** One field for each definition, unmerged. */
  get each(): ComposeField[] {
    return this.definitions.map((definition) => new ComposeField(this.log, [definition]));
  }

  get exists(): boolean {
    return this.definitions.at(-1)?.value.exists ?? false;
  }

  get isMap(): boolean {
    return this.definitions.at(-1)?.value.isMap ?? false;
  }

  /** The items of all definitions. */
  get items(): ComposeField[] {
    return this.definitions.flatMap(({ value, scope }) =>
      value.items.map((item) => new ComposeField(this.log, [{ value: item, scope }])),
    );
  }

  get texts(): string[] {
    return this.items.flatMap(({ text }) => text ?? []);
  }

  get entries(): [key: string, field: ComposeField][] {
    const keys = this.definitions.flatMap(({ value }) => value.entries.map(([key]) => key));
    return [...new Set(keys)]
      .map((key): [string, ComposeField] => [key, this.get(key)])
      .filter(([, field]) => field.definitions.length > 0);
  }

  /** The interpolated value. Reading it reports invalid or missing required variables, and adds to `log.unset`. */
  get text(): string | undefined {
    const { value, scope } = this.definitions.at(-1) ?? {};
    if (value?.text === undefined || !scope) return undefined;
    if (this.log.isMuted) return interpolate(value.text, scope.lookup, () => {});

    const { input, unset } = this.log;
    const onUnset: OnUnsetVariable = (name, isRequired) => {
      if (isRequired) input.report('import/unset-variable', { name }, value.at());
      else unset.add(name);
    };
    return interpolate(value.text, scope.lookup, onUnset, (problem) => {
      if (problem === 'invalid') input.report('import/bad-variable', {}, value.at());
      else input.report('import/syntax', { why: TOO_LARGE }, value.at());
    });
  }

  get scope(): ComposeScope {
    return this.definitions.at(-1)!.scope;
  }

  get path(): string {
    return resolve(this.scope.directory, this.text ?? '');
  }

  at(): Span {
    return this.definitions.at(-1)!.value.at();
  }

  keyAt(): Span {
    return this.definitions.at(-1)!.value.keyAt();
  }
}
