/** What the report says about the user's own keys: where they stand, and which have no effect. */

import type { PluginDefinition } from '../plugin/define.ts';
import type { Problem, Span } from '../plugin/source.ts';
import type { LoadedCluster } from '../scenario/cluster-loader.ts';
import type { IgnoredKeys } from './assessment.ts';
import type { ClusterDraft } from './cluster-files.ts';

const WITHOUT_EFFECT = ['conf/not-modelled', 'conf/unknown-key'];
/** They change nothing on a real cluster. */
const UNIMPORTANT = ['conf/deprecated'];

export function ignoredKeys({ warnings }: LoadedCluster): IgnoredKeys {
  const ofRecovery = new Map<string, IgnoredKeys['ofRecovery'][number]>();
  const harmless = new Set<string>();
  for (const { code, message, recoveryKey: key, at } of warnings) {
    if (key !== undefined) ofRecovery.set(key, { key, file: at.file, line: at.line });
    else if (WITHOUT_EFFECT.includes(code)) harmless.add(message);
  }
  return { ofRecovery: [...ofRecovery.values()], harmless: harmless.size };
}

export function otherWarnings({ original, secrets }: ClusterDraft): string[] {
  const shown = original.warnings.filter(
    ({ code, hint }) =>
      !UNIMPORTANT.includes(code) &&
      (!WITHOUT_EFFECT.includes(code) || hint?.startsWith('did you mean')),
  );
  return shown.map((one) => secrets.inMessage(sentenceOf(one)));
}

/** The keys that lines of a log name, by name or by the user's value, and the warnings of a plugin. */
export function keysNamedIn(
  log: readonly string[],
  plugin: PluginDefinition | undefined,
  { original, secrets }: ClusterDraft,
): string[] {
  const text = log.join('\n');
  const words = new Set(text.match(/[\w.-]*\w/g));
  const found = new Map<string, string>();
  for (const { name: host, conf } of original.model.hosts) {
    for (const { name, keys } of Object.values(conf)) {
      for (const [key, value] of Object.entries(keys)) {
        const origin = original.origins.get(host)?.get(name)?.get(key);
        const isNamed =
          words.has(key) ||
          (/[./]\w*[a-z]/.test(value) && value.length > 8 && text.includes(value.trim()));
        if (isNamed && origin?.kind === 'written')
          found.set(key, `${placeOf(origin.at)}: \`${key}\``);
      }
    }
  }
  for (const [name, { definition }] of original.registry.configurationFiles) {
    const unset = Object.keys(definition.keys).filter(
      (key) => key.includes('.') && words.has(key) && !found.has(key),
    );
    for (const key of unset) found.set(key, `\`${key}\` is not set in ${name}`);
  }
  // A plugin without a service of its own is a part of those that need it.
  const parts = original.registry.plugins.filter(
    (one) => one.name === plugin?.name || (!one.service && plugin?.requires?.[one.name]),
  );
  const warnings = original.warnings.filter(({ code }) =>
    parts.some(({ name }) => code.startsWith(`${name}/`)),
  );
  return [...found.values(), ...warnings.map((one) => secrets.inMessage(sentenceOf(one)))];
}

function sentenceOf({ at, message, hint }: Problem): string {
  return `${placeOf(at)}: ${message}${hint ? `. ${hint}` : ''}`;
}

function placeOf({ file, line }: Span): string {
  return `${file}:${line}`;
}
