/**
 * Handles configuration templates that a start script fills in. A placeholder is substituted if the source has
 * its value, and is an error otherwise, so that an unfilled template is never simulated as a broken cluster.
 */

import { basename } from 'node:path';
import { compact, uniqueBy } from '../../core/base/util/lists.ts';
import { stated } from '../../core/plugin/declarations/assumption.ts';
import { keepOnlyNewlines } from '../../report/redaction/text-edits.ts';
import { type ImportInput, isDockerfile } from './input.ts';
import {
  type ConfFile,
  readConfFile,
  type SourceContents,
  type SourceHost,
  withText,
} from './reading.ts';
import type { PluginCatalog } from './systems.ts';
import { assume } from './wordings.ts';

const TEMPLATE_ENDING = /[._-](template|tmpl|tpl|j2|jinja2?|erb|mustache|in)(?=$|\.)/;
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
const ANY_PLACEHOLDER =
  /\{\{.*?\}\}|\{%.*?%\}|<%.*?%>|\$\{[A-Za-z_]\w*(:?-[^}]*)?\}|\$[A-Za-z_]\w*|@@?\w+@@?|%%?\w+%%?|__[A-Z]\w*__/;
/**
 * Matches a `sed` substitution of a single word, as in `s/@HOST@/$NAME/g`. The groups are the delimiter, the word, the
 * replacement, and the rest of the line. The rest is a lookahead, so that later substitutions on the line match too.
 */
const SED = /\bs([/|#@,~+])([\w.${}@%<>\\[\]-]{3,}?)\1((?:\\.|(?!\1).)*)\1g?(?=["'; ]|$)(?=(.*))/gm;
/** Captures the name and value in `A=b`, `export A=b`, `ENV A=b` and `ENV A b`. */
const ASSIGNMENT =
  /^[ \t]*(?:export +|ENV +(?=\w+[= ]))?([A-Z_][A-Z\d_]*)(?:=|(?<=ENV +\w+) +)(.*)/gm;
const FILE_NAME = /\w(\.(xml|cfg|conf|properties|sh|ya?ml|txt)|_config|\/(workers|slaves|hosts))\b/;

interface Replacement {
  readonly word: string;
  /** The replacement, before the shell expands it. */
  readonly by: string;
  /** The rest of the `sed` command line, which names the files to edit. */
  readonly rest: string;
}

/** Facts that apply to all files of a source. */
interface Context {
  readonly replacements: readonly Replacement[];
  readonly defaults: ReadonlyMap<string, string>;
  isReference(word: string): boolean;
}

interface Placeholder {
  readonly placeholder: string;
  readonly line: number;
}

export function fillInPlaceholders(
  input: ImportInput,
  systems: PluginCatalog,
  reading: SourceContents,
): SourceContents {
  const { machines = [] } = reading;
  const scripts = scriptsOf(input, reading);
  const templates = templatesOf(input, systems, reading, scripts);

  // A `${name}` is not a placeholder if it refers to another configuration key.
  const texts = new Map(reading.copies.map(({ name, text }) => [text, name]));
  const isReference = (word: string) =>
    [...texts].some(([text, name]) =>
      systems.keysIn(name, text).some(({ key }) => word === `\${${key}}`),
    );

  const context = {
    // A placeholder for the name of a host serves as that name.
    replacements: scripts
      .flatMap(replacementsIn)
      .filter(({ word }) => !machines.some(({ name }) => name === word)),
    defaults: defaultsIn(scripts),
    isReference,
  };

  const filledIn = new Set<string>();
  const copies = [...reading.copies, ...templates].flatMap((copy) => {
    if (/\.(sh|env)$/.test(copy.name)) return [copy];

    const filler = new PlaceholderFiller(systems, copy, context, templates.includes(copy));
    const own = machines.filter(({ name, start }) => start && (copy.hosts?.includes(name) ?? true));

    const hostsByText = new Map<string, string[]>();
    for (const machine of own) {
      const text = filler.textFor(machine);
      hostsByText.set(text, [...(hostsByText.get(text) ?? []), machine.name]);
    }
    if (own.length === 0) hostsByText.set(filler.textFor(undefined), []);

    // Prefer the fully substituted variants: all containers have the file, but only some set its variables.
    const variants = [...hostsByText.keys()];
    const complete = variants.filter((text) => filler.leftIn(text).length === 0);
    for (const word of filler.filledIn) filledIn.add(word);

    const [left = []] = variants
      .map((text) => filler.leftIn(text))
      .sort((a, b) => a.length - b.length);

    for (const { placeholder, line } of left) {
      const at = placeOf(input, copy, line, placeholder);
      input.report('import/placeholder', { placeholder, file: copy.name }, at);
    }
    if (complete.length === 1) return [withText(input, copy, complete[0]!)];

    return complete.map((text) => ({
      ...withText(input, copy, text),
      hosts: hostsByText.get(text),
    }));
  });

  const remarks = compact([
    templates.length > 0 &&
      stated(assume('templates-used', { files: templates.map(({ name }) => name) })),
    filledIn.size > 0 && stated(assume('placeholders-filled', { placeholders: [...filledIn] })),
  ]);
  const fillsIn = (path: string) =>
    isScriptName(basename(path)) &&
    [...filledIn].some((word) => input.text(path)?.includes(word.replace(/[${}]/g, '')));
  const documents = [...(reading.documents ?? []), ...input.directoryFiles.filter(fillsIn)];

  return {
    ...reading,
    copies,
    documents,
    assumptions: [...(reading.assumptions ?? []), ...remarks],
  };
}

/** The name of the configuration file that is generated from this template. */
export function fileGeneratedFromTemplate(
  systems: PluginCatalog,
  template: string,
): string | undefined {
  const name = template.replace(TEMPLATE_ENDING, '');
  return name !== template && systems.hasKeys(name) ? name : undefined;
}

function scriptsOf(
  input: ImportInput,
  { machines = [], texts = new Map() }: SourceContents,
): string[] {
  const files = input.directoryFiles.filter((path) => isScriptName(basename(path)));
  const scripts = [
    ...files.map((path) => input.text(path) ?? ''),
    ...[...texts].flatMap(([name, text]) => (isScriptName(name) ? text : [])),
    ...machines.flatMap(({ start }) => start?.commands ?? []),
  ];
  return [...new Set(scripts)].map(plainScript);
}

export function isScriptName(name: string): boolean {
  return /\.(sh|bash)$|^Vagrantfile|entrypoint/.test(name) || isDockerfile(name);
}

/** Removes comments, and joins continued lines. */
export function plainScript(text: string): string {
  return text.replace(/^\s*#.*/gm, '').replace(/\\\r?\n/g, ' ');
}

/** Whether each substitution of a `sed` command replaces a placeholder. */
export function onlyFillsPlaceholders(command: string): boolean {
  // In double quotes, the shell replaces `$name` before `sed` sees it.
  if (/"s[/|#@,~+]\$/.test(command)) return false;
  const substitutionCount = command.match(/(?<=["'; ])s[/|#@,~+]/g)?.length ?? 0;
  return substitutionCount > 0 && replacementsIn(command).length === substitutionCount;
}

/** Returns a script's `sed` substitutions of placeholders. Ignores other `sed` edits, which may be conditional. */
function replacementsIn(script: string): Replacement[] {
  const lines = script.split('\n').filter((line) => /\bsed\b/.test(line));
  return [...lines.join('\n').matchAll(SED)].flatMap(([, , pattern = '', by = '', rest = '']) => {
    const word = pattern.replaceAll('\\', '');
    const isPlaceholder = ANY_PLACEHOLDER.test(word) || /^\W*[A-Z][A-Z\d_-]{2,}\W*$/.test(word);
    return isPlaceholder ? { word, by: by.replace(/\\(.)|["']/g, '$1'), rest } : [];
  });
}

/** Finds defaults for unset container variables: those that scripts and Dockerfiles always set to one literal. */
function defaultsIn(scripts: readonly string[]): Map<string, string> {
  const assignments = [...scripts.join('\n').matchAll(ASSIGNMENT)].map(
    ([, name = '', written = '']) => {
      const value = written.trim().replace(/["']/g, '');
      return { name, value: new RegExp(`^\\$\\{${name}:?[-=](.*)\\}$`).exec(value)?.[1] ?? value };
    },
  );
  const plain = assignments.filter(
    ({ name, value }) =>
      /^[\w.,:/-]+$/.test(value) &&
      assignments.every((other) => other.name !== name || other.value === value),
  );
  return new Map(plain.map(({ name, value }) => [name, value]));
}

/** Finds the templates in use: those with a placeholder or named by a script. Distributions also ship unused ones. */
function templatesOf(
  input: ImportInput,
  systems: PluginCatalog,
  reading: SourceContents,
  scripts: readonly string[],
): ConfFile[] {
  const files = input.directoryFiles.flatMap((path) => {
    const name = fileGeneratedFromTemplate(systems, basename(path));
    return name
      ? readConfFile(input, systems, path, name).map((copy) => ({ template: basename(path), copy }))
      : [];
  });

  const inline = [...(reading.texts ?? [])].flatMap(([template, text]) => {
    const name = fileGeneratedFromTemplate(systems, template);
    return name
      ? { template, copy: { name, text, edit: () => `Set the property in \`${template}\`.` } }
      : [];
  });

  const variables = new Set(
    reading.machines?.flatMap(({ start }) => [...(start?.variables.keys() ?? [])]),
  );
  const used = [...files, ...inline].filter(({ template, copy: { name, text } }) => {
    const hasKeys = (copy: ConfFile) => systems.keysIn(name, copy.text).length > 0;
    if (reading.copies.some((copy) => copy.name === name && hasKeys(copy))) return false;
    const body = withoutComments(text);
    const hasVariable = body.match(/\b[A-Z][A-Z\d_]+\b/g)?.some((word) => variables.has(word));
    const isInScript = scripts.some((script) => script.includes(template));
    return hasVariable || isInScript || ANY_PLACEHOLDER.test(body);
  });
  const longest = used.map(({ copy }) => copy).sort((a, b) => a.text.length - b.text.length);
  return [...new Map(longest.map((copy) => [copy.name, copy])).values()];
}

class PlaceholderFiller {
  readonly filledIn = new Set<string>();
  readonly #replacements: readonly Replacement[];
  /** Caches the remaining placeholders by text, since replicas have the same text. */
  readonly #left = new Map<string, readonly Placeholder[]>();

  constructor(
    private readonly systems: PluginCatalog,
    private readonly copy: ConfFile,
    private readonly context: Context,
    private readonly isTemplate: boolean,
  ) {
    this.#replacements = context.replacements.filter(
      ({ word, rest }) =>
        copy.text.includes(word) && (rest.includes(copy.name) || !FILE_NAME.test(rest)),
    );
  }

  /**
   * Returns the file as this host would have it. Substitutes, in this order:
   * 1. Hadoop's own `${env.NAME}`, in XML files.
   * 2. The words that scripts replace with `sed`, if the replacement can be fully expanded.
   * 3. The placeholders that `leftIn` still finds, from the variable of the same name: `@PORT@` from `PORT`.
   * 4. In a template, any bare upper-case word that names a variable.
   */
  textFor(machine: SourceHost | undefined): string {
    const isXml = this.systems.files.get(this.copy.name)?.format === 'hadoop-xml';

    const variable = (name: string) => {
      const value =
        machine?.start?.variables.get(name) ??
        (name === 'HOSTNAME' ? machine?.name : machine && this.context.defaults.get(name));
      return isXml ? value?.replaceAll('&', '&amp;').replaceAll('<', '&lt;') : value;
    };

    const fill = (all: string, braced?: string, fallback?: string, bare?: string, go?: string) =>
      variable(braced ?? bare ?? go ?? '') ?? fallback ?? all;
    let text = this.copy.text.replace(HADOOP_VARIABLE, (all, name, colon) => {
      const value = isXml ? variable(name) : undefined;
      return value === undefined || (colon && value === '') ? all : value;
    });

    for (const { word, by } of this.#replacements) {
      // Skip a word with conflicting replacements, since it is unknown which branch of the script runs.
      if (this.#replacements.some((other) => other.word === word && other.by !== by)) continue;
      const value = by
        .replace(/\$\(hostname( -\w)?\)|`hostname( -\w)?`/g, '$HOSTNAME')
        .replace(VARIABLE, fill);
      if (!/[$`&]/.test(value)) text = text.replaceAll(word, () => this.#filled(word, value));
    }

    // Fill in only required variables. Job scripts expand the others later, as in a class path.
    for (const { placeholder } of this.leftIn(text)) {
      const name = /^\W*([A-Z][A-Z\d_]*?)(__|\W*)$/.exec(placeholder.replace(/^__/, ''))?.[1] ?? '';
      const value = variable(name) ?? placeholder.replace(VARIABLE, fill);
      if (value !== placeholder)
        text = text.replaceAll(placeholder, () => this.#filled(placeholder, value));
    }
    if (!this.isTemplate) return text;

    return text.replace(/(?<![$\w{])[A-Z][A-Z\d_]+\b/g, (word) => {
      const value = variable(word);
      return value === undefined ? word : this.#filled(word, value);
    });
  }

  #filled(word: string, value: string): string {
    this.filledIn.add(word);
    return value;
  }

  /** The remaining placeholders that prevent a simulation of the file. */
  leftIn(text: string): readonly Placeholder[] {
    if (!this.#left.has(text)) this.#left.set(text, this.#find(text));
    return this.#left.get(text)!;
  }

  #find(text: string): Placeholder[] {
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
    const statements = lines.filter(({ value }) => /\{%|<%|^\s*\{\{/.test(value));
    const needed = systems
      .keysIn(name, text)
      .filter(({ key }) => systems.needsValue(name, key) || ANY_PLACEHOLDER.test(key))
      .map(({ key, value, line }) => ({ value: `${key} ${value}`, line }));
    return [...statements, ...needed];
  }
}

/** Removes comments without changing line numbers. */
function withoutComments(text: string): string {
  return text.replace(/<!--.*?-->/gs, keepOnlyNewlines).replace(/^[ \t]*#.*/gm, '');
}

/** Locates a placeholder in the source. @param from the line of its key, where the search starts */
function placeOf(input: ImportInput, copy: ConfFile, from: number, placeholder: string) {
  const lines = copy.text.split('\n');
  const index = Math.max(
    from - 1,
    lines.findIndex((text, at) => at >= from - 1 && text.includes(placeholder)),
  );
  const column = Math.max(0, lines[index]?.indexOf(placeholder) ?? 0) + 1;
  const file = copy.path ? input.at(copy.path).file : copy.name;
  const at = { file, line: index + 1, column, length: placeholder.length };
  return copy.locate?.(at, undefined) ?? at;
}
