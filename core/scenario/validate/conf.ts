/** Builds a host's configuration files. Inline content or a path replaces lower layers; a map overrides single keys. */

import { msg } from '../../base/errors/message.ts';
import type { ConfigurationFile, ConfPlan } from '../../plugin/declarations/define.ts';
import { typeOfKey } from '../../plugin/keys/configuration-keys.ts';
import { didYouMean, formatSuggestion, nearestStrictly } from '../../plugin/values/names.ts';
import { formatList, report, warning } from '../../plugin/values/problem.ts';
import type { ScalarNode, Span } from '../../plugin/values/source.ts';
import { plainContext } from '../../plugin/values/type.ts';
import { lastOfEach, propertyLine, readProperties } from '../../stdlib/formats/properties.ts';
import { buildDocumentFile } from './conf-document.ts';
import {
  type ConfContext,
  type ConfReporter,
  flattenLayers,
  isWrittenByHand,
  type Layer,
} from './conf-layers.ts';
import { buildXmlFile, checkXmlKeys, notModelledWarning } from './conf-xml.ts';
import { withSuspect } from './suspect.ts';

export function buildConfFile(
  name: string,
  layers: readonly Layer[],
  at: Span,
  context: ConfContext,
): ConfPlan {
  const definition = context.registry.configurationFiles.get(name)?.definition;
  const path = definition?.path ?? name;

  if (definition?.format === 'hadoop-xml') {
    return buildXmlFile(name, definition, layers, context);
  }
  if (definition?.format === 'document')
    return buildDocumentFile(name, definition, layers, at, context);
  if (definition?.format !== 'properties') {
    return { name, path, text: flattenLayers(layers).text ?? '', keys: {} };
  }

  const text = propertiesText(definition, layers);
  checkValues(name, definition, layers, context);

  const table = new Map(
    [...lastOfEach(readProperties(text))].map(([key, property]) => [key, property.value]),
  );

  for (const why of definition.check?.(table) ?? []) {
    report(context.reporter, 'cluster/conf-value', { name, why }, at);
  }
  return { name, path, text, keys: Object.fromEntries(table) };
}

/** Builds a properties file: the user's text, or else the base keys, followed by the overriding keys. */
function propertiesText(file: ConfigurationFile, layers: readonly Layer[]): string {
  const { text: userText, keys } = flattenLayers(layers, file.base);
  // Append overriding keys after the file's text, because Java uses the last occurrence of a duplicate key.
  const lines =
    file.closed && userText === undefined
      ? commentedLines(file, keys)
      : [...keys].map(propertyLine);
  const text = userText ?? '';
  const gap = text === '' || text.endsWith('\n') || lines.length === 0 ? '' : '\n';
  return `${text}${gap}${lines.join('')}`;
}

/** Formats the file like a shipped sample: each key has its description, and default values are commented out. */
function commentedLines(file: ConfigurationFile, keys: ReadonlyMap<string, string>): string[] {
  const undeclared = [...keys].filter(([key]) => !Object.hasOwn(file.keys, key)).map(propertyLine);
  const declared = Object.entries(file.keys).map(([key, { about, default: fallback = '' }]) => {
    const help = about === '' ? '' : `# ${about}\n`;
    const value = keys.get(key);
    return `${help}${value === undefined ? '#' : ''}${propertyLine([key, value ?? fallback])}`;
  });
  return [...declared, ...undeclared];
}

function checkValues(
  name: string,
  file: ConfigurationFile,
  layers: readonly Layer[],
  context: ConfContext,
): void {
  for (const layer of layers) {
    const isByHand = isWrittenByHand(layer);
    const check = (key: string, keyAt: Span, value: ScalarNode) =>
      checkProperty(name, file, key, keyAt, value, { ...context, isByHand });

    if ('keys' in layer) {
      for (const { key, keyAt, value } of layer.map?.entries ?? []) {
        if (value.kind === 'scalar') check(key, keyAt, value);
      }
      continue;
    }
    for (const { key, value, line } of readProperties(layer.text)) {
      const at = layer.placeAt(line);
      check(key, at, { kind: 'scalar', text: value.trim(), at });
    }
  }
}

/** Validates the keys that a `configure` step changes, as for a cluster file. `value` is unset for a removed key. */
export function checkChangedKeys(
  name: string,
  changes: readonly { readonly key: ScalarNode; readonly value?: ScalarNode }[],
  { registry, release }: Pick<ConfContext, 'registry' | 'release'>,
  reporter: ConfReporter,
): void {
  const file = registry.configurationFiles.get(name)!.definition;
  // Skip keys with placeholders, since those are filled in only during the run.
  const literal = changes.filter(({ key }) => !key.text.includes('${{'));

  if (file.format === 'hadoop-xml') {
    const properties = literal.map(({ key, value }) => {
      const { at } = value ?? key;
      return {
        name: key.text,
        value: value?.text,
        final: false,
        keyAt: key.at,
        at,
        isByHand: true,
      };
    });
    checkXmlKeys(name, file, properties, { registry, reporter, release });
    return;
  }

  for (const { key, value } of literal) {
    const literalValue = value?.text.includes('${{') ? undefined : value;
    checkProperty(name, file, key.text, key.at, literalValue, {
      reporter,
      release,
      isByHand: true,
    });
  }
}

/**
 * Validates one key of a properties file. An undeclared key is an error if the file is `closed`. In other files it may
 * be valid, so it gets a warning only if it affects recovery or looks like a typo. An `inert` key is declared, but has
 * no effect in the simulation.
 */
function checkProperty(
  name: string,
  file: ConfigurationFile,
  key: string,
  keyAt: Span,
  value: ScalarNode | undefined,
  {
    reporter,
    release,
    isByHand,
  }: Pick<ConfContext, 'reporter' | 'release'> & { isByHand: boolean },
): void {
  const type = typeOfKey(file, key);
  if (value) type?.read(value, plainContext(reporter));

  const text = value?.text.trim() ?? '';
  const meaning = value && file.misread?.(key, text, release);
  if (meaning) reporter.warning(warning('conf/misread-value', { key, text, meaning }, value.at));

  if (!type && file.closed) {
    const keys = Object.keys(file.keys);
    const hint = didYouMean(key, keys) ?? msg`[keys] valid keys: ${formatList(keys)}`;
    report(reporter, 'language/unknown-key', { key, where: `\`${name}\`` }, keyAt, hint);
  }

  if (type ? type.inert : file.bearsOnRecovery?.(key)) {
    reporter.warning(notModelledWarning(file, key, keyAt));
  } else if (!type && !file.closed && !file.reads?.(key)) {
    const meant = intendedKey(file, key);
    // A file with `reads` knows all of its keys, so one that a scenario sets beyond those probably tests nothing.
    if (meant === undefined && !(isByHand && file.reads)) return;

    const unknown = warning('conf/unknown-key', { key, name }, keyAt, formatSuggestion(meant));
    reporter.warning(isByHand ? withSuspect(unknown, key, meant) : unknown);
  }
}

/** The declared key of which `key` is a misspelling. Other undeclared keys may be valid, as in `zoo.cfg`. */
function intendedKey(file: ConfigurationFile, key: string): string | undefined {
  const parts = key.split('.');
  const names = Object.keys(file.keys).map((name) => name.replace(/\*$/, parts.at(-1)!));
  const letters = (name: string) => name.toLowerCase().replace(/[^a-z\d]/g, '');
  const sameLetters = names.find((name) => letters(name) === letters(key));
  // Compare part by part, so that a long common prefix does not make two keys alike.
  const isAlike = (name: string) => {
    const nameParts = name.split('.');
    const differing = nameParts.filter((part, index) => part !== parts[index]);
    const isTypo = (part: string, index: number) =>
      nearestStrictly(parts[index]!, [part]) !== undefined;
    return nameParts.length === parts.length && differing.length === 1 && nameParts.every(isTypo);
  };
  return sameLetters ?? nearestStrictly(key, names.filter(isAlike));
}
