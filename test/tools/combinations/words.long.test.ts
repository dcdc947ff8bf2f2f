/** The generator writes each word of the language, or this file says why not. So a new word needs one or the other. */

import { expect, test } from 'vitest';
import { loadPlugins } from '../../../core/plugin/loading/loader.ts';
import { makeRegistry } from '../../../core/plugin/loading/registry.ts';
import { CLUSTER_KEYS, HOST_KEYS, SCENARIO_KEYS } from '../../../core/scenario/grammar/index.ts';
import {
  DISK_OPTIONS,
  NETWORK_OPTIONS,
  SYSTEMD_OPTIONS,
} from '../../../core/scenario/validate/sections.ts';
import { MODIFIERS, VERB_NAMES } from '../../../core/scenario/verbs/index.ts';
import { drawTwin } from '../../../tools/combinations/draw/combination.ts';

const LEFT_OUT: Readonly<Record<string, readonly string[]>> = {
  'they change no run': ['note', 'tags', 'skip', 'lesson', 'differs', 'shows'],
  'other commands read them': ['nemesis', 'exercise', 'over-seeds', 'unknown', 'stand-ins'],
  'they excuse what the laws demand': [
    'without',
    'fails',
    'accept-loss',
    'absent-programs',
    'accepted-releases',
  ],
  'they describe clusters that are not given by roles': [
    'extends',
    'source',
    'settled',
    'distribution',
    'programs',
    'inherit-env',
    'secrets',
    'restart-policies',
  ],
  'they plant bugs': [
    'hdfs-ha/behaviour',
    'yarn-ha/behaviour',
    'hbase/behaviour',
    'hbase/slow-listener',
    'of',
  ],
  'it prepares an invariant of storms': ['tell-contents'],
  'it names one session, which only a run knows': ['session'],
  "it names a function in a user's plugin": ['in'],
  'its screens cannot be known beforehand': ['transcript'],
  'it changes one of the `programs`': ['args'],
  'the drawn commands start and stop ZooKeeper and HBase as root': ['service-accounts'],
  'it has one value': ['user'],
  'it only turns a `stop` into a `kill`, and both are drawn': ['timeout'],
  'it affects only imports': ['only-started'],
  'it affects only real processes': ['isolated', 'file-system', 'relies-on-syncfs'],
  'it affects only Compose projects': ['compose', 'services', 'ready-within'],
};

const MAX_DRAWS = 3_000;

/** The keys and texts in a value, at any depth. */
function wordsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) => [key, ...wordsIn(inner)]);
}

async function wordsOfTheLanguage(): Promise<string[]> {
  const registry = makeRegistry(await loadPlugins(['hbase', 'yarn-ha'], '.'));
  const { faults, expectations, workloads } = registry;
  const options = [...faults.values()].map(({ definition }) => definition.options ?? {});
  const sections = [MODIFIERS, DISK_OPTIONS, NETWORK_OPTIONS, SYSTEMD_OPTIONS, ...options];
  return [
    ...[SCENARIO_KEYS, CLUSTER_KEYS, HOST_KEYS, VERB_NAMES].flat(),
    ...sections.flatMap((section) => Object.keys(section)),
    ...[faults, expectations, workloads].flatMap((entries) => [...entries.keys()]),
  ];
}

test('generated scenarios use each word of the language that is not left out', async () => {
  const kinds = ['included', 'substituted', 'negated'] as const;
  const leftOut = Object.values(LEFT_OUT).flat();
  const unused = new Set(await wordsOfTheLanguage());
  const isDone = () => [...unused].every((word) => leftOut.includes(word));
  for (let index = 0; index < MAX_DRAWS && !isDone(); index++) {
    const { scenario } = drawTwin(1, index, kinds[index % kinds.length]!);
    for (const word of wordsIn(scenario)) unused.delete(word);
  }
  expect([...unused].sort()).toEqual(leftOut.sort());
});
