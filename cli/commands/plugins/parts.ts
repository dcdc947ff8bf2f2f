/** Lists what a plugin provides, as plain data for `quorate plugins`. */

import type { Options, PluginDefinition } from '../../../core/plugin/declarations/define.ts';
import { expandConfigurationSpec } from '../../../core/plugin/keys/configuration-keys.ts';
import { qualifiedName } from '../../../core/plugin/loading/registry.ts';

export interface DefinitionGroup {
  /** The `definePlugin` key that holds these definitions, such as `roles` or `faults`. */
  readonly kind: string;
  readonly pieces: readonly DefinitionSummary[];
}

export interface DefinitionSummary {
  readonly name: string;
  readonly summary: string;
  /** Extra details by label, such as a role's states or a command's usage. */
  readonly facts: Readonly<Record<string, string>>;
  readonly fields: readonly PluginField[];
}

export interface PluginField {
  readonly name: string;
  readonly type: string;
  readonly about: string;
  readonly default?: string;
  readonly optional: boolean;
}

const KINDS = ['roles', 'commands', 'faults', 'expectations', 'invariants', 'events'] as const;

export function listDefinitions(plugin: PluginDefinition): DefinitionGroup[] {
  const { name, configuration = {} } = plugin;
  const parts = KINDS.map((kind): DefinitionGroup => {
    const pieces = Object.entries<Definition>(plugin[kind] ?? {}).map(([key, definition]) => {
      const { summary = '', options, fields = options ?? {} } = definition;
      const facts = factsOf(definition);
      return { name: qualifiedName(name, kind, key), summary, facts, fields: fieldsOf(fields) };
    });
    return { kind, pieces };
  });

  const files = Object.entries(configuration).map(([file, spec]): DefinitionSummary => {
    const { path, keys } = expandConfigurationSpec(name, file, spec);
    return { name: file, summary: `is written to ${path}`, facts: {}, fields: fieldsOf(keys) };
  });

  return [...parts, { kind: 'configuration', pieces: files }].filter(
    ({ pieces }) => pieces.length > 0,
  );
}

/** The union of the fields of all kinds of definitions. */
interface Definition {
  readonly summary?: string;
  readonly options?: Options;
  readonly fields?: Options;
  readonly states?: readonly string[];
  readonly aliases?: readonly string[];
  readonly hooks?: object;
  readonly usage?: string;
  readonly end?: unknown;
}

function factsOf({ states = [], aliases = [], hooks, usage, end }: Definition) {
  return {
    ...(states.length > 0 && { states: states.join(', ') }),
    ...(aliases.length > 0 && { 'also called': aliases.join(', ') }),
    ...(hooks && { hooks: Object.keys(hooks).join(', ') }),
    ...(usage !== undefined && { usage: usage.trim().split('\n')[0] ?? '' }),
    ...(end !== undefined && { lasts: 'until it is healed, or `for` a time' }),
  };
}

function fieldsOf(options: Options): PluginField[] {
  return Object.entries(options).map(([name, type]) => ({
    name,
    type: type.kind,
    about: type.about,
    ...(type.default !== undefined && { default: type.default }),
    optional: type.optional,
  }));
}
