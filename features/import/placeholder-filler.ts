/** Fills in the template placeholders of imported configuration files. */

import { uniqueBy } from '../../core/base/util/lists.ts';
import { keepOnlyNewlines } from '../../report/redaction/text-edits.ts';
import type { VariableLookup } from '../compose/variables.ts';
import type { ConfFile, SourceHost } from './reading.ts';
import type { PluginCatalog } from './systems.ts';

/** Placeholders that Hadoop itself fills in from the daemon's environment. */
const HADOOP_VARIABLE = /\$\{env\.(\w+)(?:(:?)-([^}]*))?\}/g;

/**
 * Matches a variable of `envsubst` and similar tools. The groups are the name and the default in `${NAME:-default}`,
 * the name in `$NAME`, and the name in `{{ .Env.NAME }}`.
 */
const VARIABLE =
  /\$\{([A-Z_][A-Z\d_]*)(?::?-([^}]*))?\}|\$([A-Z_][A-Z\d_]*)|\{\{-? *(?:\.Env\.)?([A-Z_][A-Z\d_]*) *-?\}\}/g;

/**
 * Matches `{{ x }}`, `{% x %}`, `<% x %>`, `${x}`, `$x`, `@x@`, `%x%` and `__X__`. A dotted `${a.b}` does not match.
 */
export const ANY_PLACEHOLDER =
  /\{\{.*?\}\}|\{%.*?%\}|<%.*?%>|\$\{[A-Za-z_]\w*(:?-[^}]*)?\}|\$[A-Za-z_]\w*|@@?\w+@@?|%%?\w+%%?|__[A-Z]\w*__/;

const BARE_VARIABLE_NAME = /(?<![$\w{])[A-Z][A-Z\d_]+\b/g;

const NAME_IN_PLACEHOLDER = /^\W*([A-Z][A-Z\d_]*?)(__|\W*)$/;

const HOSTNAME_COMMAND = /\$\(hostname( -\w)?\)|`hostname( -\w)?`/g;

const UNEXPANDED_SYNTAX = /[$`&]/;

const FILE_NAME = /\w(\.(xml|cfg|conf|properties|sh|ya?ml|txt)|_config|\/(workers|slaves|hosts))\b/;
const TEMPLATE_STATEMENT = /\{%|<%|^\s*\{\{/;

export interface Replacement {
  readonly word: string;
  /** The replacement, before the shell expands it. */
  readonly by: string;
  /** The rest of the `sed` command line, which names the files to edit. */
  readonly rest: string;
}

/** Facts that apply to all files of a source. */
export interface PlaceholderContext {
  readonly replacements: readonly Replacement[];
  readonly defaults: ReadonlyMap<string, string>;
  /** Any host that the files name. */
  readonly someHost: string | undefined;
  /** Whether a `${name}` refers to another configuration key, and so is no placeholder. */
  isReference(word: string): boolean;
}

interface Placeholder {
  readonly placeholder: string;
  readonly line: number;
}

export class PlaceholderFiller {
  readonly filledIn = new Set<string>();
  readonly #isXml: boolean;
  readonly #replacements: readonly Replacement[];
  /** Caches the remaining placeholders by text, since replicas have the same text. */
  readonly #unfilledByText = new Map<string, readonly Placeholder[]>();

  constructor(
    private readonly systems: PluginCatalog,
    readonly copy: ConfFile,
    private readonly context: PlaceholderContext,
    private readonly isTemplate: boolean,
  ) {
    this.#isXml = systems.files.get(copy.name)?.format === 'hadoop-xml';
    this.#replacements = context.replacements.filter(
      ({ word, rest }) =>
        copy.text.includes(word) && (rest.includes(copy.name) || !FILE_NAME.test(rest)),
    );
  }

  /** Returns the file as this host would have it. */
  textFor(machine: SourceHost | undefined): string {
    const lookup: VariableLookup = (name) => this.#variableOn(machine, name);

    let { text } = this.copy;
    if (this.#isXml) text = expandHadoopVariables(text, lookup);
    text = this.#applySedReplacements(text, lookup);
    text = this.#fillRequiredPlaceholders(text, lookup);
    if (this.isTemplate) text = this.#fillBareNames(text, lookup);
    return text;
  }

  /** Returns a variable's value, escaped for the file's format. */
  #variableOn(machine: SourceHost | undefined, name: string): string | undefined {
    if (!machine) return undefined;

    const fallback = name === 'HOSTNAME' ? machine.name : this.#defaultOf(name);
    const value = machine.start?.variables.get(name) ?? fallback;
    return this.#isXml ? value?.replaceAll('&', '&amp;').replaceAll('<', '&lt;') : value;
  }

  /** A default may refer to another one. Docker resolves that when it builds the image, without a container's variables. */
  #defaultOf(name: string): string | undefined {
    const { defaults } = this.context;
    const written = defaults.get(name);
    const value = written && expandVariables(written, (other) => defaults.get(other));
    return value?.includes('$') ? undefined : value;
  }

  #applySedReplacements(original: string, lookup: VariableLookup): string {
    let text = original;
    for (const { word, by } of this.#replacements) {
      // Skip a word with conflicting replacements, since it is unknown which branch of the script runs.
      if (this.#replacements.some((other) => other.word === word && other.by !== by)) continue;

      const value = expandVariables(
        by.replace(HOSTNAME_COMMAND, '$HOSTNAME'),
        (name) => lookup(name) ?? (name === 'HOSTNAME' ? this.#standInHost(word) : undefined),
      );
      if (!UNEXPANDED_SYNTAX.test(value))
        text = text.replaceAll(word, () => this.#recordFilled(word, value));
    }
    return text;
  }

  /** Without containers, the file is filled in as one host's copy, provided that the others' can be derived from it. */
  #standInHost(word: string): string | undefined {
    const { name, text } = this.copy;
    const ownKeys = this.systems.hints.flatMap(({ ownHostKeys = [] }) => ownHostKeys);
    const keys = this.systems.keysIn(name, text).filter(({ value }) => value.includes(word));
    const isDerivable = keys.length > 0 && keys.every(({ key }) => ownKeys.includes(key));
    return isDerivable ? this.context.someHost : undefined;
  }

  /**
   * Fills the placeholders that `leftIn` finds from the variable of the same name: `@PORT@` from `PORT`. Job scripts
   * expand the others later, as in a class path.
   */
  #fillRequiredPlaceholders(original: string, lookup: VariableLookup): string {
    let text = original;
    for (const { placeholder } of this.leftIn(original)) {
      const [, name = ''] = NAME_IN_PLACEHOLDER.exec(placeholder.replace(/^__/, '')) ?? [];
      const value = lookup(name) ?? expandVariables(placeholder, lookup);
      if (value !== placeholder)
        text = text.replaceAll(placeholder, () => this.#recordFilled(placeholder, value));
    }
    return text;
  }

  #fillBareNames(text: string, lookup: VariableLookup): string {
    return text.replace(BARE_VARIABLE_NAME, (word) => {
      const value = lookup(word);
      return value === undefined ? word : this.#recordFilled(word, value);
    });
  }

  #recordFilled(word: string, value: string): string {
    this.filledIn.add(word);
    return value;
  }

  /** The remaining placeholders that prevent a simulation of the file. */
  leftIn(text: string): readonly Placeholder[] {
    if (!this.#unfilledByText.has(text)) this.#unfilledByText.set(text, this.#findUnfilled(text));
    return this.#unfilledByText.get(text)!;
  }

  #findUnfilled(text: string): Placeholder[] {
    const words = this.#replacements.map(({ word }) => word);
    const body = withoutComments(text);
    if (!ANY_PLACEHOLDER.test(body) && !words.some((word) => body.includes(word))) return [];

    const placeholders = this.#placesToCheck(text, body).flatMap(({ value, line }) => {
      const general: string[] = value.match(new RegExp(ANY_PLACEHOLDER, 'g')) ?? [];
      const sedWords = words.filter(
        (word) =>
          value.includes(word) && !general.some((placeholder) => placeholder.includes(word)),
      );

      return [...general, ...sedWords]
        .filter((word) => !this.context.isReference(word))
        .map((placeholder) => ({ placeholder, line }));
    });
    return uniqueBy(placeholders, ({ placeholder }) => placeholder);
  }

  /** Returns the values to check for placeholders: a host list's lines, or template statements and required keys. */
  #placesToCheck(text: string, body: string): { value: string; line: number }[] {
    const { systems } = this;
    const { name } = this.copy;
    const lines = body.split('\n').map((value, at) => ({ value, line: at + 1 }));
    // A file without keys is a host list if a plugin finds a host name in a dummy text under that file name.
    if (!systems.hasKeys(name))
      return systems.hostNamesIn([{ name, text: 'host' }]).length > 0 ? lines : [];
    const statements = lines.filter(({ value }) => TEMPLATE_STATEMENT.test(value));
    const needed = systems
      .keysIn(name, text)
      .filter(({ key }) => systems.needsValue(name, key) || ANY_PLACEHOLDER.test(key))
      .map(({ key, value, line }) => ({ value: `${key} ${value}`, line }));
    return [...statements, ...needed];
  }
}

function expandHadoopVariables(text: string, lookup: VariableLookup): string {
  return text.replace(HADOOP_VARIABLE, (reference, name: string, colon?: string) => {
    const value = lookup(name);
    const isUnset = value === undefined || (colon && value === '');
    return isUnset ? reference : value;
  });
}

function expandVariables(text: string, lookup: VariableLookup): string {
  return text.replace(
    VARIABLE,
    (reference, braced?: string, fallback?: string, bare?: string, inGoTemplate?: string) =>
      lookup(braced ?? bare ?? inGoTemplate ?? '') ?? fallback ?? reference,
  );
}

/** Removes comments without changing line numbers. */
export function withoutComments(text: string): string {
  return text.replace(/<!--.*?-->/gs, keepOnlyNewlines).replace(/^[ \t]*#.*/gm, '');
}
