/** Holds what the keys declare against what programs read in runs: "simulated" is measured here. */

import { expect, test } from 'vitest';
import { memoize } from '../../../core/base/util/maps.ts';
import { keyCatalogue } from '../../../core/plugin/keys/key-catalogue.ts';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { play, playAll } from '../../../features/test-api/play.ts';
import type { HadoopKey } from '../../../plugins/hadoop-common/api.ts';
import { changesOf, ROLES, registry, verdictOf } from '../../features/changes/known-keys.ts';
import { observeReads, programsReading } from '../keys/observe-reads.ts';
import { DECLARED, GENERATED } from '../keys/scenarios.ts';
import { covers, NOT_USED, READ_LATER } from '../keys/unread.ts';
import { LEFT_OUT } from '../keys/values.ts';

const SCENARIOS = [
  'ha-hdfs/one-host',
  'ha-hdfs/fencing-in-order',
  'ha-hdfs/observer-reads',
  'ha-hdfs/observer',
  'ha-hdfs/standby-lag',
  'ha-hdfs/namenode-host-powered-off',
  'kerberos/job-without-ticket',
  'yarn-ha/resourcemanager-killed',
  'yarn-ha/job-history',
  'yarn-ha/node-blacklisted',
  'hbase/machine-lost',
];
/** What runs in a rehearsal beside the daemons: workloads, and the clients and containers of jobs. */
const REHEARSED = /\/|^(MRAppMaster|YarnChild|RunJar)$/;

const readsInShipped = memoize((names: readonly string[]) =>
  observeReads(async () => {
    for (const name of names) {
      const runs = await playAll(`clusters/${name}.yaml`, { executor: 'inline', strict: false });
      for (const run of runs) run.expectPassed();
    }
  }),
);

/** Plays a generated scenario once, for all tests of this file. */
const observe = memoize(async (scenario: (typeof GENERATED)[number]) => {
  let noted: string[] = [];
  const reads = await observeReads(async () => {
    const run = await play(scenario, { executor: 'inline', strict: false });
    run.expectPassed();
    noted = (run.result.caveats ?? []).map(({ name }) => name);
  });
  return { reads, noted };
});

test.each(GENERATED)('a cluster starts and fails over with $name', async (scenario) => {
  await expect(observe(scenario)).resolves.toBeDefined();
});

test('each declared key has another value than its default in one of these clusters', async () => {
  const texts = new Map(
    GENERATED.map(({ cluster }, at) => [`${at}.yaml`, JSON.stringify(cluster)]),
  );
  const { clusters } = await loadScenarios([...texts.keys()], { texts });
  const files = clusters.flatMap(({ hosts }) => hosts).flatMap(({ conf }) => Object.values(conf));
  const varied = new Set<unknown>();
  for (const { name, keys } of files) {
    for (const [key, value] of Object.entries(keys)) {
      const { type } = keyCatalogue(registry).about({ file: name, key });
      if (value !== type?.default) varied.add(type);
    }
  }
  const unvaried = DECLARED.filter(({ type }) => !varied.has(type)).map(({ name }) => name);
  expect(unvaried.sort()).toEqual(Object.keys(LEFT_OUT).sort());
});

test('each declared reader reads its key, or the run has a note, or unread.ts says why it needs none', async () => {
  const runs = [{ reads: await readsInShipped(SCENARIOS), noted: [] as string[] }];
  for (const scenario of GENERATED) runs.push(await observe(scenario));
  const silent: (readonly [key: string, reader: string])[] = [];
  for (const known of DECLARED.filter(({ type }) => !type!.inert)) {
    const {
      name = known.name,
      readBy,
      ignoredBy,
    } = known.type!.facts as Partial<HadoopKey<unknown>>;
    if (name !== known.name) continue; // The same key with a suffix.
    const programs = runs.flatMap(({ reads }) => programsReading(known, reads));
    const seen = programs.map((program) => (ROLES.includes(program) ? program : 'clients'));
    const hasNote = runs.some(({ noted }) => noted.includes(name));
    for (const reader of readBy!) {
      if (!seen.includes(reader) && !(hasNote && ignoredBy?.includes(reader)))
        silent.push([name, reader]);
    }
  }
  const reasons = [...READ_LATER, ...NOT_USED];
  const unexplained = silent.filter((pair) => !reasons.some((reason) => covers(reason, ...pair)));
  expect(unexplained.map((pair) => pair.join(': '))).toEqual([]);
});

test('the declared readers include all that read a key, and a key is simulated only if a rehearsal reads it', async () => {
  const reads = await readsInShipped(SCENARIOS);
  const undeclaredReaders: string[] = [];
  const unread: string[] = [];
  for (const known of DECLARED) {
    const { name } = known;
    const programs = programsReading(known, reads).filter(
      (program) => ROLES.includes(program) || REHEARSED.test(program),
    );
    const { readBy } = keyCatalogue(registry).about(known);
    for (const program of programs) {
      const reader = ROLES.includes(program) ? program : 'clients';
      if (readBy && !readBy.includes(reader)) undeclaredReaders.push(`${name}: ${program}`);
    }
    const isSimulated = changesOf(known).some(
      (change) => verdictOf(known, change).is === 'simulated',
    );
    // The parser of `zoo.cfg` walks over these, and does not ask for them by name.
    if (
      isSimulated &&
      programs.length === 0 &&
      !/^(server\.|group\.|weight\.|electionAlg)/.test(name)
    )
      unread.push(name);
  }
  expect({ undeclaredReaders, unread }).toEqual({ undeclaredReaders: [], unread: [] });
});
