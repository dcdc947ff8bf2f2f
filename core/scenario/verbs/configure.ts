/** `configure`: sets or removes keys in a configuration file during a run, or changes how a program starts. */

import { msg } from '../../base/errors/message.ts';
import { mayBeSecret, SECRET_MASK } from '../../base/util/secret-names.ts';
import type { ConfigurationFile } from '../../plugin/declarations/define.ts';
import { didYouMean, unknownNameHint } from '../../plugin/values/names.ts';
import { checkPlaceholders } from '../../plugin/values/placeholders.ts';
import { createScalarNode, formatList } from '../../plugin/values/problem.ts';
import type {
  MapEntry,
  MapNode,
  Problem,
  ScalarNode,
  SourceNode,
} from '../../plugin/values/source.ts';
import { t } from '../../plugin/values/types.ts';
import type { StartChange } from '../../simulator/host/process/start-changes.ts';
import { stepTitle } from '../step-title.ts';
import { checkChangedKeys } from '../validate/conf.ts';
import type { Scope } from '../validate/scope.ts';
import { entryOf, formatOneLine, scalarsAt } from '../validate/shape.ts';
import { readStartChange } from './configure-program.ts';
import { defineVerb, type StepParseInput } from './define-verb.ts';
import { host } from './modifiers.ts';
import { readStepHost } from './place.ts';

const FILE_KEYS = ['set', 'unset'];
const PROGRAM_KEYS = ['args', 'env', 'unset'];

interface Edit {
  readonly set: Readonly<Record<string, string>>;
  readonly unset: string[];
  readonly warnings: Problem[];
  /** Set if the step's `file` is the name of a program. */
  readonly start?: StartChange;
}

export const configure = defineVerb({
  about:
    "Sets or removes properties in one of the cluster's XML or properties files, or changes the arguments and environment of one of its `programs`. It restarts nothing",
  takes: 'text',
  example: '{ configure: zoo.cfg, host: all, set: { syncLimit: 2 } }',
  beside: {
    host,
    set: {
      about: 'The properties to set, with their new values',
      takes: t.map(t.text()),
      example: 'set: { syncLimit: 2 }',
    },
    unset: {
      about: 'The properties or environment variables to remove. Missing ones are ignored',
      takes: 'texts',
      example: 'unset: [server.3]',
    },
    args: {
      about: 'For a program: the arguments that replace its `args` from the next start on',
      takes: 'texts',
      example: 'args: [--join]',
    },
    env: {
      about: 'For a program: the environment variables to set from the next start on',
      takes: 'text map',
      example: 'env: { BUILD: /opt/new }',
    },
  },
  read(step, scope) {
    const { verb, map, base } = step;
    const selector = readStepHost(step, scope);
    const wanted = msg`[name-conf-file] the name of a configuration file`;
    const name = scope.scalar(verb.value, '`configure`', wanted);
    const program = scope.cluster.programs?.find((candidate) => candidate.name === name?.text);
    const file = program?.name ?? (name && findFile(name, scope));
    if (!file) return undefined;

    const changes = changesOf(step, program ? PROGRAM_KEYS : FILE_KEYS, scope);
    const edit: Edit = program
      ? { set: {}, unset: [], warnings: [], start: readStartChange(map, program, scope) }
      : { set: step.beside.set ?? {}, ...readFileEdit(map, file, scope) };
    if (!selector) return undefined;

    const details = changes.map(
      ({ key, value }) => `${key} ${formatOneLine(withoutSecrets(value))}`,
    );

    return {
      ...stepTitle('configure', [base.subject, ...details].join(', ')),
      host: selector,
      file,
      ...edit,
    };
  },
});

/** Returns the entries with these keys, of which the step needs one. The keys for the other kind of target are errors. */
function changesOf(
  { verb, map }: Pick<StepParseInput, 'verb' | 'map'>,
  keys: readonly string[],
  scope: Scope,
): MapEntry[] {
  const editEntries = map.entries.filter(({ key }) =>
    [...FILE_KEYS, ...PROGRAM_KEYS].includes(key),
  );
  const requiredKeys = formatList(keys, 'or');
  if (editEntries.length === 0)
    scope.report('language/needs', { key: verb.key, other: requiredKeys }, verb.keyAt);
  for (const { key, keyAt } of editEntries.filter(({ key }) => !keys.includes(key))) {
    const conflictingKeys = `\`configure: ${formatOneLine(verb.value)}\` and \`${key}\``;
    scope.report(
      'language/both',
      { keys: conflictingKeys },
      keyAt,
      msg`[write-one-of] write ${requiredKeys}`,
    );
  }
  return keys.flatMap((key) => entryOf(map, key) ?? []);
}

function readFileEdit(step: MapNode, file: string, scope: Scope): Pick<Edit, 'unset' | 'warnings'> {
  const keys = readKeys(step, scope);
  const warnings: Problem[] = [];
  const context = { registry: scope.registry, release: scope.cluster.hosts[0]?.release };
  checkChangedKeys(file, keys, context, {
    problem: (problem) => scope.problem(problem),
    warning: (warning) => void warnings.push(warning),
  });
  return { unset: keys.flatMap(({ key, value }) => (value ? [] : key.text)), warnings };
}

function withoutSecrets(keys: SourceNode): SourceNode {
  if (keys.kind !== 'map') return keys;
  const entries = keys.entries.map((entry) => {
    const { key, value } = entry;
    const isHidden = value.kind === 'scalar' && mayBeSecret(key, value.text);
    return isHidden ? { ...entry, value: createScalarNode(SECRET_MASK, value.at) } : entry;
  });
  return { ...keys, entries };
}

function hasKeys({ format }: ConfigurationFile): boolean {
  return format === 'properties' || format === 'hadoop-xml';
}

/** Returns the name of the declared file that has this name or path. */
function findFile({ text, at }: ScalarNode, scope: Scope): string | undefined {
  const files = [...scope.registry.configurationFiles];
  const declaredFile = files.find(
    ([name, { definition }]) => name === text || definition.path === text,
  );
  if (declaredFile) {
    const [name, { definition }] = declaredFile;
    if (hasKeys(definition)) return name;

    const wanted = msg`[xml-or-properties] an XML or properties file`;
    const parameters = { what: '`configure`', wanted, got: `\`${text}\`` };
    const hint = msg`[change-with-write] change this file with \`write\``;
    return scope.report('language/wrong-shape', parameters, at, hint);
  }

  const names = files.flatMap(([name, { definition }]) => (hasKeys(definition) ? name : []));
  const programs = (scope.cluster.programs ?? []).map(({ name }) => name);
  const hint = didYouMean(text, programs) ?? unknownNameHint(text, names, 'files');
  return scope.report('cluster/no-conf', { name: text }, at, hint);
}

/** Returns the keys of `set` with their values, followed by the keys of `unset`. */
function readKeys(step: MapNode, scope: Scope): { key: ScalarNode; value?: ScalarNode }[] {
  const set = entryOf(step, 'set')?.value;
  const assigned = (set?.kind === 'map' ? set.entries : []).flatMap(({ key, keyAt, value }) =>
    value.kind === 'scalar' ? { key: createScalarNode(key, keyAt), value } : [],
  );
  const removed = scalarsAt(step, 'unset', scope).map((key) => ({ key }));
  for (const { key } of [...assigned, ...removed]) checkPlaceholders(key, scope);
  for (const { key } of removed) {
    if (!assigned.some((other) => other.key.text === key.text)) continue;
    scope.report('language/both', { keys: `\`set\` and \`unset\` of \`${key.text}\`` }, key.at);
  }
  return [...assigned, ...removed];
}
