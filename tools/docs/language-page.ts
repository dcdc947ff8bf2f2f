/** Fills the keyword lists of docs/reference/language.md from the grammar. */

import type { Type } from '../../core/plugin/values/types.ts';
import { RULES } from '../../core/rules/catalogue.ts';
import { CLUSTER_KEYWORDS, HOST_KEYWORDS } from '../../core/scenario/grammar/cluster-words.ts';
import { CLUSTER_KEYS, HOST_KEYS, SCENARIO_KEYS } from '../../core/scenario/grammar/index.ts';
import { SCENARIO_KEYWORDS } from '../../core/scenario/grammar/scenario-words.ts';
import { STEPS_FILE_KEYWORDS } from '../../core/scenario/grammar/steps-file-words.ts';
import {
  COMBINATOR_KEYWORDS,
  MATCHER_KEYWORDS,
  RESULT_KEYWORDS,
} from '../../core/scenario/grammar/value-words.ts';
import type { Keyword, Keywords } from '../../core/scenario/grammar/word.ts';
import { asSentence } from '../../core/scenario/schema/words.ts';
import {
  DISK_OPTIONS,
  LIMITS_OPTIONS,
  NETWORK_OPTIONS,
  SYSTEMD_OPTIONS,
} from '../../core/scenario/validate/sections.ts';
import { COMMON_STEP_KEYS } from '../../core/scenario/verbs/common.ts';
import { VERB_NAMES, type Verb, verbDefinition } from '../../core/scenario/verbs/index.ts';
import { builtInRegistry } from '../schemas/schema-pages.ts';
import { code, codeList, entry, filledIn, optionList, typeWords, yaml } from './markdown.ts';
import { pieceLink } from './plugins-page.ts';
import { SharedEntries } from './shared-entries.ts';

/** Describes each kind of value, with a link to its section. */
const SHAPES: Readonly<Record<string, string>> = {
  restartPolicies: 'list of maps',
  unknowns: 'list of maps',
  standIns: 'list of maps',
  text: 'string',
  texts: 'strings',
  'text map': 'map of strings',
  map: 'map of strings',
  name: '[name](#names-and-handles)',
  bool: 'boolean',
  int: 'integer',
  duration: '[duration](#durations-and-sizes)',
  range: '[duration or range](#durations-and-sizes)',
  date: 'date',
  selector: '[selector](#selectors)',
  path: 'path',
  targets: 'path, or names of configuration files',
  exit: 'exit status, list of them, `any` or `nonzero`',
  result: '[result](#results-of-a-command)',
  matcher: '[matcher](#matchers)',
  quantity: '[quantity](#quantities)',
  checks: '[checks](#checks)',
  steps: 'list of [steps](#steps)',
  each: 'map of lists',
  bindings: 'map from [names](#names-and-handles) to selectors or strings',
  until: 'duration, handle or event',
  trigger: 'map with `call` or `event`, and `nth`',
  fault: 'name of a [fault](plugins.md#index)',
  handle: '[handle](#names-and-handles)',
  cluster: 'path or [cluster](#cluster-files)',
  hosts: 'map of [hosts](#hosts), or list of names',
  conf: '[configuration files](#configuration-files)',
  roles: 'roles',
  network: '[map](#network-disk-and-limits)',
  disk: '[map](#network-disk-and-limits)',
  limits: '[map](#network-disk-and-limits)',
  nemesis: '[map](../explore.md#set-the-rules)',
  healed: '[handle](#names-and-handles), `all`, `daemons` or [`everything`](#notes-on-heal)',
  systemd: '[map](#network-disk-and-limits)',
  'seed limits': '[limits](seeds.md#limits-over-all-seeds) on a metric, or a list of these',
  software: 'map from products to [versions](releases.md)',
  startup: 'map from programs to ranges of durations',
  stages: 'map of [stages](#stages)',
  stage: '[stage](#stages)',
  params: 'map of [parameters](#parameters-and-matrix)',
  matrix: 'map of lists',
  workloads: 'map of [workloads](plugins.md#index)',
  programs: 'map of [programs](../node.md#the-cluster-file)',
  unwarned: 'map with `warning` and `because`, or list of these',
  waivers: 'map with `warning` and `because`, or list of these',
  exceptions: 'map with `invariant` or `warning`, and `because`, or list of these',
  lesson: 'string, or [map](../course/lessons.md) with `text`',
  exercise: '[map](../course/exercises.md#write-an-exercise) with `task`',
  fails: 'map with `by`, `at` and `when`',
};

export async function languagePage(): Promise<string> {
  const { expectations } = await builtInRegistry();
  const checks = [...expectations].map(
    ([name, { plugin }]) => `[\`${name}\`](${pieceLink(plugin, 'check', name)})`,
  );
  const modifiers = new SharedEntries();
  return filledIn('docs/reference/language.md', {
    'informing notes': `These notes are always informational: ${codeList(informingCodes())}.`,
    scenario: words(SCENARIO_KEYWORDS, SCENARIO_KEYS),
    'steps file': words(STEPS_FILE_KEYWORDS),
    cluster: words(CLUSTER_KEYWORDS, CLUSTER_KEYS),
    host: words(HOST_KEYWORDS, HOST_KEYS),
    sections: sections({
      network: NETWORK_OPTIONS,
      disk: DISK_OPTIONS,
      systemd: SYSTEMD_OPTIONS,
      limits: LIMITS_OPTIONS,
    }),
    common: words(COMMON_STEP_KEYS),
    verbs: VERB_NAMES.map((verb) => verbSection(verb, modifiers)).join('\n\n'),
    checks: `${checks.join(', ')}.`,
    combinators: words(COMBINATOR_KEYWORDS),
    results: words(RESULT_KEYWORDS),
    matchers: words(MATCHER_KEYWORDS),
  });
}

function words(all: Keywords, listed: readonly string[] = Object.keys(all)): string {
  return listed
    .flatMap((name) => {
      const word = all[name];
      return word ? [wordEntry(name, word)] : [];
    })
    .join('\n');
}

function shapeOf({ takes }: Keyword): string {
  if (typeof takes === 'string') return SHAPES[takes] ?? takes;
  return SHAPES[takes.kind] ?? typeWords(takes as Type<unknown>);
}

function wordEntry(name: string, word: Keyword): string {
  const usual = word.default === undefined ? undefined : `Default: ${code(word.default)}.`;
  return entry(name, shapeOf(word), word.about, { usual, example: word.example });
}

function verbSection(verb: Verb, modifiers: SharedEntries): string {
  const word = verbDefinition(verb);
  const { about, example, beside: own } = word;
  const entries = Object.entries<Keyword>(own).map(
    ([name, modifier]) => [name, wordEntry(name, modifier)] as const,
  );
  const link = `[${code(verb)}](#${verb})`;
  // The verb's own example already shows some modifiers.
  const list = modifiers
    .list(link, entries)
    .replace(/\n {2}`(.+)`/g, (line, shown) => (example.includes(shown) ? '' : line));
  const beside = entries.length === 0 ? '' : `\n\nModifiers:\n\n${list}`;
  const options = verb === 'fault' ? "\n- the [fault's](plugins.md#index) own options" : '';
  return `### \`${verb}\`

${asSentence(about)} Takes: ${shapeOf(word)}.

${yaml(`- ${example}`)}${beside}${options}`;
}

function sections(all: Readonly<Record<string, Readonly<Record<string, Type<unknown>>>>>): string {
  return Object.entries(all)
    .map(([name, options]) => `\`${name}\`:\n\n${optionList(options)}`)
    .join('\n\n');
}

function informingCodes(): string[] {
  return Object.keys(RULES).filter((code) => RULES[code]!.effect === 'informs');
}
