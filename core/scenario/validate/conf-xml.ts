/** Builds a configuration file in Hadoop's XML format. Warns about likely mistakes that Hadoop itself accepts. */

import { msg } from '../../base/errors/message.ts';
import { memoize } from '../../base/util/maps.ts';
import type { ConfigurationFile, ConfPlan } from '../../plugin/declarations/define.ts';
import { isMissingClass, nearestClass } from '../../plugin/keys/class-names.ts';
import { currentKeyName } from '../../plugin/keys/configuration-keys.ts';
import { readersThatSkipFile } from '../../plugin/keys/role-files.ts';
import type { Registry } from '../../plugin/loading/registry.ts';
import { formatSuggestion, isTypoOf } from '../../plugin/values/names.ts';
import { createScalarNode, formatList, report, warning } from '../../plugin/values/problem.ts';
import type { Problem, Span } from '../../plugin/values/source.ts';
import { plainContext } from '../../plugin/values/type.ts';
import {
  addToHadoopXml,
  type HadoopXml,
  type IncludeReader,
  readHadoopXml,
  writeHadoopXml,
  type XmlProperty,
} from '../../stdlib/formats/hadoop-xml.ts';
import type { Sources } from '../load/sources.ts';
import {
  type ConfContext,
  type ConfReporter,
  flattenLayers,
  isWrittenByHand,
  type Layer,
} from './conf-layers.ts';
import { KeyNames } from './key-names.ts';
import { KeysOfRelease } from './keys-of-release.ts';
import { withSuspect } from './suspect.ts';

export function buildXmlFile(
  name: string,
  declared: ConfigurationFile,
  layers: readonly Layer[],
  context: ConfContext,
): ConfPlan {
  const { reporter, sources } = context;
  const includes: Record<string, string> = {};
  const includeFor = (layer: Layer | undefined): IncludeReader => {
    const from = layer && 'text' in layer ? layer.placeAt(1).file : '';
    return includesBeside(sources, from, declared.path, includes);
  };

  const properties = layers.flatMap((layer) =>
    propertiesIn(name, layer, includeFor(layer), reporter).map((property) => ({
      ...property,
      isByHand: isWrittenByHand(layer),
    })),
  );
  checkXmlKeys(name, declared, properties, context);

  const flattened = flattenLayers(layers, declared.base);
  const text =
    flattened.text === undefined
      ? writeHadoopXml(flattened.keys)
      : addToHadoopXml(flattened.text, flattened.keys);
  const textLayer = layers.findLast((layer) => 'text' in layer);
  const read = readHadoopXml(text, includeFor(textLayer));
  const keys = 'failure' in read ? {} : effectiveKeys(declared, read.properties);
  const hasIncludes = Object.keys(includes).length > 0;
  return { name, path: declared.path, text, keys, ...(hasIncludes && { includes }) };
}

/** Returns an XInclude reader that resolves paths relative to `from`, and records contents in `contentsByHostPath` by host path. */
function includesBeside(
  sources: Sources,
  from: string,
  path: string,
  contentsByHostPath: Record<string, string>,
): IncludeReader {
  return (href) => {
    if (href.includes('..')) return undefined;

    const hrefPath = href.replace(/^file:(\/\/)?/, '');
    // An absolute path refers to the real host, not to this machine, so look for the file next to `from`.
    const isAbsolute = hrefPath.startsWith('/');
    const file = sources.resolveFrom(from, isAbsolute ? hrefPath.replace(/.*[/\\]/, '') : hrefPath);
    if (isAbsolute && file === from) return undefined;

    const read = sources.read(file);
    if (!read || 'why' in read) return undefined;

    const target = isAbsolute ? hrefPath : `${path.slice(0, path.lastIndexOf('/'))}/${hrefPath}`;
    contentsByHostPath[target] = read.text;
    return { text: read.text, include: includesBeside(sources, file, target, contentsByHostPath) };
  };
}

/** Returns `file`, extended by the keys declared for the files that are loaded together with it (`readWith`). */
function withSiblingKeys(file: ConfigurationFile, registry: Registry): ConfigurationFile {
  const names = file.readWith ?? [];
  const sharingFiles = names.flatMap(
    (name) => registry.configurationFiles.get(name)?.definition ?? [],
  );
  const { known } = file;
  let cachedKeys: readonly string[] | undefined;
  return {
    ...file,
    keys: Object.assign({}, ...sharingFiles.map(({ keys }) => keys), file.keys),
    ...(known && {
      known: () =>
        (cachedKeys ??= [...known(), ...sharingFiles.flatMap((other) => other.known?.() ?? [])]),
    }),
  };
}

interface KeyIndex {
  readonly file: ConfigurationFile;
  readonly names: KeyNames;
}

/** Caches, because a file is checked for each group of hosts, and again in each round of wiring. */
const knownReleaseKeys = memoize((_: Registry) => new Map<string, KeysOfRelease>());
const knownIndexes = memoize((_: Registry) => new Map<string, KeyIndex>());

function indexOfKeys(
  name: string,
  declared: ConfigurationFile,
  registry: Registry,
  added: readonly string[],
): KeyIndex {
  return knownIndexes(registry).getOrInsertComputed(`${name} ${added}`, () => {
    const file = withSiblingKeys(declared, registry);
    return { file, names: new KeyNames(file, added) };
  });
}

interface LocatedProperty extends Omit<XmlProperty, 'nameAt' | 'valueAt'> {
  readonly keyAt: Span;
  readonly at: Span;
  readonly isByHand?: boolean;
}

function propertiesIn(
  name: string,
  layer: Layer,
  include: IncludeReader,
  reporter: ConfReporter,
): LocatedProperty[] {
  if (!('text' in layer)) {
    const entries = layer.map?.entries ?? [];
    return entries.flatMap(({ key, keyAt, value }) =>
      value.kind === 'scalar'
        ? [{ name: key, value: value.text, final: false, keyAt, at: value.at }]
        : [],
    );
  }

  const read = readHadoopXml(layer.text, include);
  if ('failure' in read) {
    const { line, column, why, missing } = read.failure;
    const at = layer.placeAt(line, column);
    if (missing === undefined) report(reporter, 'cluster/bad-xml', { name, why }, at);
    else report(reporter, 'cluster/xml-include', { name, path: missing }, at);
    return [];
  }

  return read.properties.map(({ nameAt, valueAt, ...property }) => {
    const { name, value } = property;
    const keyAt = layer.placeAt(nameAt.line, nameAt.column, name.length);
    const [firstLine = ''] = (value ?? '').trim().split('\n');
    const at = layer.placeAt(valueAt.line, valueAt.column, firstLine.length || undefined);
    return { ...property, keyAt, at };
  });
}

/** Applies Hadoop's rules: the last value wins unless an earlier one is final. */
function effectiveKeys(
  { renamed = {} }: ConfigurationFile,
  properties: HadoopXml['properties'],
): Readonly<Record<string, string>> {
  const keys = new Map<string, string>();
  const finals = new Set<string>();
  for (const { name, value, final } of properties) {
    const key = currentKeyName(name, renamed);
    if (value !== undefined && !finals.has(key)) keys.set(key, value);
    if (final) finals.add(key);
  }
  return Object.fromEntries(keys);
}

/**
 * Validates each value against its key's declared type. Warns about deprecated, final, misplaced and unknown keys.
 */
export function checkXmlKeys(
  name: string,
  declared: ConfigurationFile,
  properties: readonly LocatedProperty[],
  { registry, reporter, placeholders, release }: Omit<ConfContext, 'sources'>,
): void {
  const releaseKeys = knownReleaseKeys(registry).getOrInsertComputed(
    JSON.stringify([name, release?.versions, release?.isVendorBuild]),
    () => new KeysOfRelease(name, registry, release),
  );
  const { file, names } = indexOfKeys(name, declared, registry, releaseKeys.added);
  const { renamed = {} } = file;
  const context = { name, file, names, releaseKeys, registry, reporter };

  const finals = new Map<string, string | undefined>();
  for (const property of properties) {
    const { name: writtenKey, value, valueCount: count, final, keyAt, at } = property;
    if (count) reporter.warning(warning('conf/several-values', { key: writtenKey, count }, at));

    const isRenamed = Object.hasOwn(renamed, writtenKey);
    const key = isRenamed ? renamed[writtenKey]! : writtenKey;
    if (isRenamed && !releaseKeys.lacks(key))
      reporter.warning(warning('conf/deprecated', { old: writtenKey, current: key }, keyAt));

    if (finals.has(key) && finals.get(key) !== value) {
      reporter.warning(warning('conf/final', { name, key }, keyAt));
    }
    if (final && !finals.has(key)) finals.set(key, value);

    // A key that some value refers to with `${…}` may have any name and value.
    const isVariable = placeholders?.has(writtenKey);
    if (!isVariable) checkProperty(property, key, context);
  }
}

interface FileContext extends Pick<ConfContext, 'registry' | 'reporter'> {
  readonly name: string;
  readonly file: ConfigurationFile;
  readonly names: KeyNames;
  readonly releaseKeys: KeysOfRelease;
}

/** @param key the property's current name, which differs from the written one if that is deprecated */
function checkProperty(property: LocatedProperty, key: string, context: FileContext): void {
  const { name, file, names, releaseKeys, registry, reporter } = context;
  const { name: writtenKey, value, keyAt, at } = property;

  const notInRelease = releaseKeys.warnIfMissing(writtenKey, value, keyAt);
  if (notInRelease) return reporter.warning(notInRelease);

  const unread = readersThatSkipFile(name, key, registry);
  if (unread) {
    const readers = formatList(unread.readers);
    const facts = { key: writtenKey, name, readers, own: unread.ownFile };
    return reporter.warning(warning('conf/wrong-file', facts, keyAt));
  }

  if (
    value !== undefined &&
    !releaseKeys.lacks(writtenKey) &&
    releaseKeys.rejectsUnit(key, value)
  ) {
    const facts = { key: writtenKey, value: value.trim() };
    return reporter.warning(warning('conf/unit-not-in-release', facts, at));
  }

  const type = names.typeOf(key) ?? typeInLaterFile(name, key, registry);
  const isLiteral = value !== undefined && !value.includes('${');
  if (type && isLiteral) {
    type.read(createScalarNode(value.trim(), at), plainContext(reporter));
    if (type.facts?.classes) checkClasses(property, type.facts.classes, reporter);
  }

  if (type ? type.inert : names.isKnown(key)) {
    if (property.isByHand) checkUnloadedClasses(property, key, file, reporter);
    return reporter.warning(notModelledWarning(file, writtenKey, keyAt, value));
  }

  // A key can be called unknown only if its file lists the keys of the real software.
  if (!type && file.known) reporter.warning(unknownKeyWarning(property, key, context));
}

function unknownKeyWarning(
  { name: writtenKey, value = '', keyAt, isByHand }: LocatedProperty,
  key: string,
  { name, file, names, releaseKeys }: FileContext,
): Problem {
  const ofOtherReleases = file.obsolete?.includes(key)
    ? msg`[obsolete-key] It is obsolete: only very old releases read it.`
    : releaseKeys.hintAtOthers(key);
  const meant = ofOtherReleases ? undefined : names.suggest(key);
  const hint = ofOtherReleases ?? formatSuggestion(meant);
  const unknown = {
    ...warning('conf/unknown-key', { key: writtenKey, name }, keyAt, hint),
    ...(file.bearsOnRecovery?.(writtenKey) && { recoveryKey: writtenKey }),
  };

  const mayMatter = meant !== undefined || file.bearsOnRecovery?.(writtenKey, value);
  return isByHand && mayMatter && !ofOtherReleases ? withSuspect(unknown, key, meant) : unknown;
}

/**
 * Looks up a property's type in the files that are loaded together with the file `name`. A plugin may declare the
 * property with its own file if only its programs read it.
 */
function typeInLaterFile(name: string, key: string, { configurationFiles }: Registry) {
  const files = [...configurationFiles.values()].map(({ definition }) => definition);
  return files.find(({ readWith, keys }) => readWith?.includes(name) && Object.hasOwn(keys, key))
    ?.keys[key];
}

function checkClasses(
  { name: key, value = '', at }: Pick<LocatedProperty, 'name' | 'value' | 'at'>,
  shipped: readonly string[],
  reporter: ConfReporter,
): void {
  for (const name of value.split(',').map((item) => item.trim())) {
    if (!isMissingClass(name, shipped)) continue;
    const hint = formatSuggestion(nearestClass(name, shipped));
    reporter.warning(warning('conf/unknown-class', { key, name }, at, hint));
  }
}

/** No simulated program loads the classes of an ignored property, so none would fail at a typo. */
function checkUnloadedClasses(
  { value = '', at }: LocatedProperty,
  key: string,
  file: ConfigurationFile,
  reporter: ConfReporter,
): void {
  const itemsOf = (list: string) => list.split(',').map((item) => item.trim());
  const { classes = [] } = file.keys[key]?.facts ?? file.factsOf?.(key) ?? {};
  const known = [...classes, ...itemsOf(file.defaultOf?.(key) ?? '')].filter((name) =>
    name.startsWith('org.apache.'),
  );

  for (const name of itemsOf(value).filter((item) => !known.includes(item))) {
    const meant = known.find((candidate) => isTypoOf(name, candidate));
    if (meant === undefined) continue;
    const unknown = warning('conf/unknown-class', { key, name }, at, formatSuggestion(meant));
    reporter.warning(withSuspect(unknown, name, meant));
  }
}

/** Returns the warning for a key that the real product reads but the simulation ignores. */
export function notModelledWarning(
  file: ConfigurationFile,
  key: string,
  at: Span,
  value?: string,
): Problem {
  if (!file.bearsOnRecovery?.(key, value)) return warning('conf/not-modelled', { key }, at);
  const hint = 'A real cluster may recover differently, or take a different amount of time.';
  return { ...warning('conf/not-modelled', { key }, at, hint), recoveryKey: key };
}
