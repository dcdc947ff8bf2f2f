/**
 * Handles configuration templates that a start script fills in. A placeholder is substituted if the source has
 * its value, and is an error otherwise, so that an unfilled template is never simulated as a broken cluster.
 */

import { basename } from 'node:path';
import { compact } from '../../core/base/util/lists.ts';
import { stated } from '../../core/plugin/declarations/assumption.ts';
import { LOCALHOST } from '../source-files/host-names.ts';
import { type ImportInput, isDockerfile } from '../source-files/input.ts';
import {
  ANY_PLACEHOLDER,
  type PlaceholderContext,
  PlaceholderFiller,
  type Replacement,
  withoutComments,
} from './placeholder-filler.ts';
import {
  type ConfFile,
  isLeftover,
  lastOfEachName,
  readConfFile,
  type SourceContents,
  type SourceHost,
  withText,
} from './reading.ts';
import type { PluginCatalog } from './systems.ts';
import { assume } from './wordings.ts';

const TEMPLATE_ENDING = /[._-](template|tmpl|tpl|j2|jinja2?|erb|mustache|in)(?=$|\.)/;
/**
 * Matches a `sed` substitution of a single word, as in `s/@HOST@/$NAME/g`. The groups are the delimiter, the word, the
 * replacement, and the rest of the line. The rest is a lookahead, so that later substitutions on the line match too.
 */
const SED = /\bs([/|#@,~+])([\w.${}@%<>\\[\]-]{3,}?)\1((?:\\.|(?!\1).)*)\1g?(?=["'; ]|$)(?=(.*))/gm;
/** Captures the name and value in `A=b`, `export A=b`, `ENV A=b` and `ENV A b`. */
const ASSIGNMENT =
  /^[ \t]*(?:export +|ENV +(?=\w+[= ]))?([A-Z_][A-Z\d_]*)(?:=|(?<=ENV +\w+) +)(.*)/gm;
const SHELL_FILE = /\.(sh|env)$/;
/** In double quotes, the shell replaces `$name` before `sed` sees it. */
const SED_OF_SHELL_VARIABLE = /"s[/|#@,~+]\$/;
const START_OF_SUBSTITUTION = /(?<=["'; ])s[/|#@,~+]/g;
const UPPER_CASE_WORD = /\b[A-Z][A-Z\d_]+\b/g;
const UPPER_CASE_PLACEHOLDER = /^\W*[A-Z][A-Z\d_-]{2,}\W*$/;
/** Plain text, and references to other variables. */
const LITERAL_VALUE = /^([\w.,:/-]|\$\{[A-Z_][A-Z\d_]*\})+$/;

interface Template {
  /** Such as `zoo.cfg.j2`. */
  readonly fileName: string;
  /** The template's text, under the name of the file that is generated from it. */
  readonly copy: ConfFile;
}

export function fillInPlaceholders(
  input: ImportInput,
  systems: PluginCatalog,
  reading: SourceContents,
): SourceContents {
  const { machines = [] } = reading;
  const scripts = scriptsOf(input, reading);
  const templates = templatesOf(input, systems, reading, scripts);

  const context = contextOf(systems, reading, scripts);

  const filledIn = new Set<string>();
  const copies = [...reading.copies, ...templates].flatMap((copy) => {
    if (SHELL_FILE.test(copy.name) || isLeftover(copy.name, reading)) return [copy];

    const filler = new PlaceholderFiller(systems, copy, context, templates.includes(copy));
    const versions = filledVersions(input, filler, machines);
    for (const word of filler.filledIn) filledIn.add(word);
    return versions;
  });

  const remarks = compact([
    templates.length > 0 &&
      stated(assume('templates-used', { files: templates.map(({ name }) => name) })),
    filledIn.size > 0 && stated(assume('placeholders-filled', { placeholders: [...filledIn] })),
  ]);

  return {
    ...reading,
    copies,
    documents: [...(reading.documents ?? []), ...scriptsMentioning(input, filledIn)],
    assumptions: [...(reading.assumptions ?? []), ...remarks],
  };
}

function contextOf(
  systems: PluginCatalog,
  { copies, machines = [] }: SourceContents,
  scripts: readonly string[],
): PlaceholderContext {
  const hostNames = new Set(machines.map(({ name }) => name));
  const namesByText = new Map(copies.map(({ name, text }) => [text, name]));

  return {
    // A placeholder for the name of a host serves as that name.
    replacements: scripts.flatMap(replacementsIn).filter(({ word }) => !hostNames.has(word)),
    defaults: defaultsIn(scripts),
    someHost: systems.hostNamesIn(copies).find((name) => name !== LOCALHOST),
    isReference: (word) =>
      [...namesByText].some(([text, name]) =>
        systems.keysIn(name, text).some(({ key }) => word === `\${${key}}`),
      ),
  };
}

/**
 * Returns the versions of a file in which every placeholder is filled: all containers have the file, but only some set
 * its variables. If there is no such version, reports the placeholders of the one that lacks the fewest.
 */
function filledVersions(
  input: ImportInput,
  filler: PlaceholderFiller,
  machines: readonly SourceHost[],
): ConfFile[] {
  const { copy } = filler;
  const hostsByText = groupHostsByText(filler, machines);
  const texts = [...hostsByText.keys()];

  const [unfilled = []] = texts
    .map((text) => filler.leftIn(text))
    .sort((a, b) => a.length - b.length);
  for (const { placeholder, line } of unfilled) {
    const at = placeOf(input, copy, line, placeholder);
    input.report('import/placeholder', { placeholder, file: copy.name }, at);
  }

  const complete = texts.filter((text) => filler.leftIn(text).length === 0);
  if (complete.length === 1) return [withText(input, copy, complete[0]!)];
  return complete.map((text) => ({ ...withText(input, copy, text), hosts: hostsByText.get(text) }));
}

function groupHostsByText(
  filler: PlaceholderFiller,
  machines: readonly SourceHost[],
): Map<string, string[]> {
  const { hosts } = filler.copy;
  const containerHosts = machines.filter(
    ({ name, start }) => start && (hosts?.includes(name) ?? true),
  );
  if (containerHosts.length === 0) return new Map([[filler.textFor(undefined), []]]);

  const hostsByText = new Map<string, string[]>();
  for (const machine of containerHosts) {
    hostsByText.getOrInsertComputed(filler.textFor(machine), () => []).push(machine.name);
  }
  return hostsByText;
}

/** Returns the paths of the scripts that contain one of the placeholders. */
function scriptsMentioning(input: ImportInput, placeholders: ReadonlySet<string>): string[] {
  const words = [...placeholders].map((placeholder) => placeholder.replace(/[${}]/g, ''));
  return input.directoryFiles
    .filter((path) => isScriptName(basename(path)))
    .filter((path) => words.some((word) => input.text(path)?.includes(word)));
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
  if (SED_OF_SHELL_VARIABLE.test(command)) return false;
  const substitutionCount = command.match(START_OF_SUBSTITUTION)?.length ?? 0;
  return substitutionCount > 0 && replacementsIn(command).length === substitutionCount;
}

/** Returns a script's `sed` substitutions of placeholders. Ignores other `sed` edits, which may be conditional. */
function replacementsIn(script: string): Replacement[] {
  const lines = script.split('\n').filter((line) => /\bsed\b/.test(line));
  return [...lines.join('\n').matchAll(SED)].flatMap(([, , pattern = '', by = '', rest = '']) => {
    const word = pattern.replaceAll('\\', '');
    const isPlaceholder = ANY_PLACEHOLDER.test(word) || UPPER_CASE_PLACEHOLDER.test(word);
    return isPlaceholder ? { word, by: by.replace(/\\(.)|["']/g, '$1'), rest } : [];
  });
}

/** Finds defaults for unset container variables: those that scripts and Dockerfiles always set to one value. */
function defaultsIn(scripts: readonly string[]): Map<string, string> {
  const assignments = [...scripts.join('\n').matchAll(ASSIGNMENT)].map(
    ([, name = '', rawValue = '']) => {
      const value = rawValue.trim().replace(/["']/g, '');
      const selfWithDefault = new RegExp(`^\\$\\{${name}:?[-=](.*)\\}$`);
      return { name, value: selfWithDefault.exec(value)?.[1] ?? value };
    },
  );
  const constants = assignments.filter(
    ({ name, value }) =>
      LITERAL_VALUE.test(value) &&
      assignments.every((other) => other.name !== name || other.value === value),
  );
  return new Map(constants.map(({ name, value }) => [name, value]));
}

/** Finds the templates in use. Of several for one file, the longest wins. */
function templatesOf(
  input: ImportInput,
  systems: PluginCatalog,
  reading: SourceContents,
  scripts: readonly string[],
): ConfFile[] {
  const variables = new Set(
    reading.machines?.flatMap(({ start }) => [...(start?.variables.keys() ?? [])]),
  );
  const used = listTemplates(input, systems, reading)
    .filter(({ copy }) => !hasFileWithKeys(systems, reading, copy.name))
    .filter((template) => isInUse(template, variables, scripts));

  const longestLast = used.map(({ copy }) => copy).sort((a, b) => a.text.length - b.text.length);
  return lastOfEachName(longestLast);
}

function listTemplates(
  input: ImportInput,
  systems: PluginCatalog,
  reading: SourceContents,
): Template[] {
  const templates: Template[] = [];

  for (const path of input.directoryFiles) {
    const fileName = basename(path);
    const name = fileGeneratedFromTemplate(systems, fileName);
    if (!name) continue;
    for (const copy of readConfFile(input, systems, path, name)) templates.push({ fileName, copy });
  }

  for (const [fileName, text] of reading.texts ?? []) {
    const name = fileGeneratedFromTemplate(systems, fileName);
    if (!name) continue;
    templates.push({
      fileName,
      copy: { name, text, edit: () => `Set the property in \`${fileName}\`.` },
    });
  }

  return templates;
}

function hasFileWithKeys(
  systems: PluginCatalog,
  { copies }: SourceContents,
  name: string,
): boolean {
  return copies.some((copy) => copy.name === name && systems.keysIn(name, copy.text).length > 0);
}

/** Whether a template has a placeholder or is named by a script. Distributions also ship unused ones. */
function isInUse(
  { fileName, copy }: Template,
  variables: ReadonlySet<string>,
  scripts: readonly string[],
): boolean {
  const body = withoutComments(copy.text);
  const hasVariable = body.match(UPPER_CASE_WORD)?.some((word) => variables.has(word));
  const isInScript = scripts.some((script) => script.includes(fileName));
  return hasVariable || isInScript || ANY_PLACEHOLDER.test(body);
}

/** Locates a placeholder in the source. @param keyLine the line of its key, where the search starts */
function placeOf(input: ImportInput, copy: ConfFile, keyLine: number, placeholder: string) {
  const lines = copy.text.split('\n');
  const index = Math.max(
    keyLine - 1,
    lines.findIndex((text, at) => at >= keyLine - 1 && text.includes(placeholder)),
  );
  const column = Math.max(0, lines[index]?.indexOf(placeholder) ?? 0) + 1;
  const file = copy.path ? input.at(copy.path).file : copy.name;
  const at = { file, line: index + 1, column, length: placeholder.length };
  return copy.locate?.(at, undefined) ?? at;
}
