/** Finds where the user's files set each key, for the report, and which keys the simulation ignores. */

import { groupBy, unique, uniqueBy } from '../../core/base/util/lists.ts';
import { mapValues, omit } from '../../core/base/util/records.ts';
import { SECRET_MASK } from '../../core/base/util/secret-names.ts';
import type { PluginDefinition } from '../../core/plugin/declarations/define.ts';
import type { Registry } from '../../core/plugin/loading/registry.ts';
import { namesInAdvice } from '../../core/plugin/values/problem.ts';
import type { Problem, Span } from '../../core/plugin/values/source.ts';
import type { LoadedCluster } from '../../core/scenario/cluster-loader.ts';
import { capitalized } from '../../report/document/wording.ts';
import type { Secrets } from '../../report/redaction/secrets.ts';
import type { ClusterDraft } from './cluster-files.ts';
import { type Diagnostic, diagnostic, diagnosticId } from './diagnostic.ts';

const WITHOUT_EFFECT = ['conf/not-modelled', 'conf/unknown-key'];
/** Codes of warnings that are harmless in production. */
const UNIMPORTANT = ['conf/deprecated'];
/** The facts that only explain a warning or fill in its hint, by its code. They do not identify it. */
const EXPLANATORY_FACTS: Readonly<Record<string, readonly string[]>> = {
  'cluster/nearest-release': ['lines', 'nearest'],
  'cluster/no-daemon': ['role'],
  'cluster/port-twice': ['who'],
  'cluster/role-advised': ['why'],
  'cluster/unused-roles': ['role'],
  'conf/unreadable-folder': ['why'],
  'conf/wrong-file': ['readers'],
};
/** A value up to this length may appear in a log line by coincidence. */
const MAX_COINCIDENCE_LENGTH = 5;
const MIN_DISTINCTIVE_LENGTH = 9;
const DOTTED_WORD = /[\w.-]*\w/g;
const PATH_OR_QUALIFIED_NAME = /[./]\w*[a-z]/;

/** The user's keys that have no effect in the simulation. */
export interface IgnoredKeys {
  readonly ofRecovery: readonly {
    readonly key: string;
    readonly file: string;
    readonly line: number;
  }[];
  readonly harmless: number;
}

/** Lists the ignored keys that may affect recovery (`ofRecovery`), and only counts the others (`harmless`). */
export function ignoredKeys(cluster: LoadedCluster): IgnoredKeys {
  const recoveryKeys = new Map<string, IgnoredKeys['ofRecovery'][number]>();
  const harmless = new Set<string>();
  for (const warning of cluster.warnings) {
    const { code, recoveryKey: key, at: loadedAt } = warning;
    const at = userPlace(loadedAt, cluster);
    if (!at) continue;
    if (key !== undefined) recoveryKeys.set(key, { key, file: at.file, line: at.line });
    else if (WITHOUT_EFFECT.includes(code)) harmless.add(diagnosticId(diagnosticOf(warning)));
  }
  return { ofRecovery: [...recoveryKeys.values()], harmless: harmless.size };
}

/** Lists the warnings that matter in production, omitting those that the `earlier` draft already had. */
export function listImportantWarnings(
  { original, secrets }: ClusterDraft,
  earlier?: ClusterDraft,
): Diagnostic[] {
  const idOf = (warning: Problem) => diagnosticId(diagnosticOf(warning));
  const earlierIds = new Set(earlier?.original.warnings.filter(isImportant).map(idOf));
  const newWarnings = original.warnings.filter(
    (warning) => isImportant(warning) && !earlierIds.has(idOf(warning)),
  );

  // The loader repeats a warning for each per-host file.
  return groupBy(newWarnings, sentenceOf).map((group) => {
    const [first, ...others] = unique(group.map(({ at }) => placeOf(at, original)));
    const also = others.length > 0 ? ` (also ${others.join(', ')})` : '';
    const masked = withoutSecrets(diagnosticOf(group[0]!), secrets);
    return { ...masked, text: `${first}: ${masked.text}${also}` };
  });
}

/**
 * Converts a warning to a diagnostic. A warning from a user's plugin may have no facts, so its message identifies it.
 */
function diagnosticOf(warning: Problem): Diagnostic {
  const { code, message, messages } = warning;
  const facts = warning.facts ?? messages?.message?.facts ?? { reason: message };
  return diagnostic(code, omit(facts, EXPLANATORY_FACTS[code] ?? []), sentenceOf(warning));
}

function withoutSecrets({ code, facts, text }: Diagnostic, secrets: Secrets): Diagnostic {
  const maskedText = secrets.inMessage(text);
  const maskFact = (fact: string | number) => {
    // Some secrets are recognised only by what precedes them, as in `password=…`.
    const isHiddenInText = text.includes(`${fact}`) && !maskedText.includes(`${fact}`);
    const quoted = `\`${fact}\``;
    return isHiddenInText || secrets.inMessage(quoted) !== quoted ? SECRET_MASK : fact;
  };
  return { code, facts: mapValues(facts, maskFact), text: maskedText };
}

/** Whether a warning is worth reporting. An ignored key is reported only if it looks misspelled. */
function isImportant({ code, messages }: Problem): boolean {
  if (WITHOUT_EFFECT.includes(code)) return messages?.hint?.code === 'did-you-mean';
  return !UNIMPORTANT.includes(code);
}

/** Returns the declaration of a key, from the first configuration file that has it. */
export function declaredKey({ configurationFiles }: Registry, key: string) {
  return [...configurationFiles.values()]
    .map(({ definition }) => definition.keys[key])
    .find(Boolean);
}

/** Returns a key's value, or undefined if no file declares the key or its value differs between hosts. */
export function configuredValue(
  key: string,
  { model, registry }: LoadedCluster,
): string | undefined {
  const declaration = declaredKey(registry, key);
  const values = model.hosts.map(({ conf, release }) => {
    const explicitValues = Object.values(conf).flatMap(({ keys }) => keys[key] ?? []);
    return explicitValues.length > 0
      ? explicitValues
      : (release?.defaults[key] ?? declaration?.default);
  });
  const [value, ...others] = new Set(values.flat());
  return declaration && others.length === 0 ? value : undefined;
}

/**
 * Lists the keys that these log lines mention by name or by value.
 *
 * To avoid chance matches, a value must be distinctive, and a key that is not set must have a dot in its name.
 */
export function findKeysInLog(log: readonly string[], { original }: ClusterDraft): string[] {
  const text = log.join('\n');
  const words = new Set(text.match(DOTTED_WORD));
  const mentions = new Map<string, string>();
  for (const { name: host, conf } of original.model.hosts) {
    for (const { name, keys } of Object.values(conf)) {
      for (const [key, value] of Object.entries(keys)) {
        const origin = original.origins.get(host)?.get(name)?.get(key);
        const isNamed = words.has(key) || (isDistinctive(value) && text.includes(value.trim()));
        if (isNamed && origin?.kind === 'written')
          mentions.set(key, `${placeOf(origin.at, original)}: \`${key}\``);
      }
    }
  }

  for (const [name, { definition }] of original.registry.configurationFiles) {
    const unset = Object.keys(definition.keys).filter(
      (key) => key.includes('.') && words.has(key) && !mentions.has(key),
    );
    for (const key of unset) mentions.set(key, `\`${key}\` is not set in ${name}`);
  }
  return [...mentions.values()];
}

/** Whether the value is long, and looks like a path, a class or a domain name. */
function isDistinctive(value: string): boolean {
  return value.length >= MIN_DISTINCTIVE_LENGTH && PATH_OR_QUALIFIED_NAME.test(value);
}

/**
 * Lists the warnings that could explain a broken service. A warning is `proven` if it points into the user's own files
 * and mentions a name that also occurs in the log.
 */
export function warningsInLog(
  log: readonly string[],
  plugin: PluginDefinition | undefined,
  { original, secrets }: ClusterDraft,
): { proven: string[]; others: string[] } {
  const warnings = stoppingWarnings(plugin, original);
  const dottedWords = log.join('\n').match(DOTTED_WORD) ?? [];
  const words = new Set(dottedWords.flatMap((word) => [word, ...word.split('.')]));
  const isProven = (warning: Problem) =>
    userPlace(warning.at, original) !== undefined &&
    !original.imported?.isComposed(warning.at) &&
    namesInAdvice(warning).some((name) => words.has(name));

  const sentences = (problems: readonly Problem[]) =>
    uniqueBy(problems, sentenceOf).map(
      (warning) => `${placeOf(warning.at, original)}: ${secrets.inMessage(sentenceOf(warning))}`,
    );

  return {
    proven: sentences(warnings.filter(isProven)),
    others: sentences(warnings.filter((warning) => !isProven(warning))),
  };
}

/** Whether the files have a mistake with which the service never works. */
export function hasFatalMistake(
  plugin: PluginDefinition | undefined,
  cluster: LoadedCluster,
): boolean {
  return fatalWarnings(plugin, cluster).some(({ at }) => !cluster.imported?.isComposed(at));
}

/** The warnings about mistakes with which this plugin's service never works. */
export function fatalWarnings(
  plugin: PluginDefinition | undefined,
  cluster: LoadedCluster,
): Problem[] {
  return stoppingWarnings(plugin, cluster).filter(
    ({ code }) => !cluster.registry.advice.get(code)?.definition.needsLog,
  );
}

/** Omits log lines that quote a key or value that the import generated, rather than the user wrote. */
export function linesAboutUsersText(
  log: readonly string[],
  { model, origins, imported }: LoadedCluster,
): string[] {
  const quotesImport = (line: string) =>
    model.hosts.some(({ name: host, conf }) =>
      Object.values(conf).some(({ name, keys }) =>
        Object.entries(keys).some(([key, value]) => {
          const isQuoted =
            line.includes(key) || (value.length > MAX_COINCIDENCE_LENGTH && line.includes(value));
          const origin = isQuoted ? origins.get(host)?.get(name)?.get(key) : undefined;
          return origin?.kind === 'written' && imported?.isComposed(origin.at);
        }),
      ),
    );

  return log.filter((line) => !quotesImport(line));
}

/** The warnings about mistakes that can keep this plugin's service from working. */
export function stoppingWarnings(
  plugin: PluginDefinition | undefined,
  original: LoadedCluster,
): Problem[] {
  // Include the warnings of required plugins that have no service themselves.
  const servicePlugins = original.registry.plugins.filter(
    (definition) =>
      definition.name === plugin?.name ||
      (!definition.service && plugin?.requires?.[definition.name]),
  );

  return original.warnings.filter(
    ({ code }) =>
      original.registry.advice.get(code)?.definition.stopsService &&
      servicePlugins.some(({ name }) => code.startsWith(`${name}/`)),
  );
}

/** Returns `file:line` of a key in the user's files. Undefined if they do not have it as a key. */
export function placeOfKey(file: string, key: string, cluster: LoadedCluster): string | undefined {
  for (const files of cluster.origins.values()) {
    const origin = files.get(file)?.get(key);
    const at = origin?.kind === 'written' && userPlace(origin.at, cluster);
    if (at) return `${at.file}:${at.line}`;
  }
  return undefined;
}

function sentenceOf({ message, hint }: Problem): string {
  return `${message}${hint ? `. ${capitalized(hint)}` : ''}`;
}

/** Maps a location in the files that an import generated to the user's source. Undefined if it has no counterpart. */
function userPlace(at: Span, { imported }: LoadedCluster): Span | undefined {
  return imported ? imported.placeInSource(at) : at;
}

function placeOf(loadedAt: Span, cluster: LoadedCluster): string {
  const at = userPlace(loadedAt, cluster);
  return at ? `${at.file}:${at.line}` : 'As simulated';
}
