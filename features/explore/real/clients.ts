/** Adapts the clients of a real service to its storms: bursts of writes, and keys for every shard. */

import { mainWorkloadOwner } from '../../../core/plugin/declarations/programs.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import { LOST_WRITES } from '../../../core/scenario/fails.ts';
import type { RunCoverage } from '../../../core/trace/coverage.ts';
import { diagnostic } from '../../trials/diagnostic.ts';
import { unusedName } from '../../trials/handles.ts';
import type { Plain } from '../storm/storm.ts';
import type { ScenarioUnderTest } from '../subject.ts';

const PROGRAM_WORKLOAD = 'node/clients';
/** If keys are hashed, a given shard then has none with a probability below 2%. */
const KEYS_PER_LEADER = 4;
const WRONG_RESULTS: readonly string[] = [LOST_WRITES, 'linearizability'];

/** An entry of `workloads` keeps its own `bursts`. */
export function withBursts(entry: Plain): Plain {
  return entry.workload === PROGRAM_WORKLOAD ? { ...entry, bursts: entry.bursts ?? true } : entry;
}

/**
 * If the run without a fault has ended with several leaders, adds a workload with enough keys for them all, or else a
 * note. The existing workload keeps its keys, because only with few of them is each one checked for outages.
 */
export async function withKeysForShards(
  subject: ScenarioUnderTest,
  calm: Pick<RunCoverage, 'finalStates'>,
  runWithoutFault: (subject: ScenarioUnderTest) => Promise<ScenarioResult>,
): Promise<ScenarioUnderTest> {
  const { cluster, workloads, takenNames, harms } = subject;
  const plan = mainWorkloadOwner(cluster.programs)?.workload;
  const entries = Object.values(workloads).filter(({ workload }) => workload === PROGRAM_WORKLOAD);
  const leaders = countLeaders(subject, calm);
  if (!plan || entries.length === 0 || leaders < 2) return subject;

  const withNote = (why: string) => {
    const text = `The service has ${leaders} leaders, and the clients may not reach them all: ${why}`;
    const note = diagnostic('explore/few-keys', { leaders }, text);
    return { ...subject, notes: [...subject.notes, note] };
  };
  if (!plan.operations.every(({ fields }) => fields.includes('key')))
    return withNote(
      'their operations have no key. Use a model with keys, unless your client spreads the values itself.',
    );

  const neededKeys = KEYS_PER_LEADER * leaders;
  const keys = entries.reduce((sum, entry) => sum + Number(entry.keys ?? plan.keys), 0);
  if (keys >= neededKeys) return subject;
  if (plan.setsKeys || entries.some((entry) => entry.keys !== undefined))
    return withNote(`\`keys\` is ${keys}. Remove it, or raise it to ${neededKeys}.`);
  // Causes are named after their workload, so an accepted one would return under another name.
  if (subject.nemesis.accept.length > 0)
    return withNote(`\`keys\` is ${keys}. Raise it to ${neededKeys}.`);

  const name = unusedName('shards', [...takenNames, ...Object.keys(workloads)]);
  const extended = {
    ...subject,
    workloads: { ...workloads, [name]: { ...entries[0], keys: neededKeys - keys } },
    takenNames: [...takenNames, name],
    harms: harms.some((harm) => harm.endsWith('.lost')) ? [...harms, `${name}.lost`] : harms,
  };

  // A service may have only the keys that its setup has created.
  const { failure } = await runWithoutFault(extended);
  if (!failure) return extended;

  const noted = withNote(
    `a run with more keys failed without a fault (${failure.message}). If the service takes any key, that is a bug: set \`keys\` to ${neededKeys} to see it. Otherwise set \`keys\` to ${keys}.`,
  );
  return { ...noted, hasSuspectKeys: WRONG_RESULTS.includes(failure.by) };
}

/**
 * Returns why the search cannot pass, if it cannot. Wrong results for the added keys may show a broken shard. But an
 * SQL `UPDATE` also acknowledges a write to a row that does not exist, so only the user can tell.
 */
export function untestedShards(subjects: readonly ScenarioUnderTest[]): string | undefined {
  const isSuspect = subjects.some(({ hasSuspectKeys }) => hasSuspectKeys);
  if (!isSuspect) return undefined;
  return 'More keys gave wrong results without a fault, so some shards may be untested.';
}

/** The most leaders that any role has. */
function countLeaders(
  { targets }: ScenarioUnderTest,
  { finalStates }: Pick<RunCoverage, 'finalStates'>,
): number {
  const counts = targets.roles.map(
    ({ role, leads }) =>
      finalStates.filter(([name, state]) => name === role && state === leads).length,
  );
  return Math.max(...counts);
}
