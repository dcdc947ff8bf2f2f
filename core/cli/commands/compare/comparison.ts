/** Plays both sides of one scenario, or takes the real one from its file, and gives the verdict. */

import type { RunPool } from '../../../pool/run-pool.ts';
import { type Difference, differencesOf } from '../../../real/compare/compare.ts';
import { type Outcome, outcomeOf } from '../../../real/compare/outcome.ts';
import { type Saved, save, savedFileOf, savedOf } from '../../../real/compare/saved.ts';
import type { RealOptions } from '../../../real/run.ts';
import type { Refusal } from '../../../real/words.ts';
import type { ScenarioModel } from '../../../scenario/model.ts';
import type { ScenarioResult } from '../../../scenario/result.ts';

/** `--json` prints these. */
export interface Comparison {
  readonly name: string;
  readonly file: string;
  readonly verdict: 'same' | 'differs' | 'cannot be played';
  /** Why nothing was compared. */
  readonly why?: string;
  /** A side ended with a defect or at a limit. */
  readonly isBroken?: boolean;
  readonly differences?: readonly Difference[];
  readonly simulated?: Outcome;
  readonly real?: RealPart;
  /** The file that `--save` wrote. */
  readonly savedAs?: string;
}

type RealPart = Omit<Saved, 'name' | 'fingerprint'>;

export interface Means {
  readonly pool: RunPool;
  /** Undefined: saved outcomes stand in for the real software. */
  readonly real: RealOptions | undefined;
  readonly save: boolean;
}

/** A launcher prints this for what it does not know, which only shows while a step runs. */
const UNSUPPORTED = /quorate: (real hosts have no .*)/;

export async function compareScenario(
  scenario: ScenarioModel,
  refusals: readonly Refusal[],
  means: Means,
): Promise<Comparison> {
  const { name, file, skip } = scenario;
  const cannot = (why: string): Comparison => ({ name, file, verdict: 'cannot be played', why });
  if (skip !== undefined) return cannot(`it is skipped: ${skip}`);
  const words = refusals.map(({ what }) => what);
  if (words.length > 0) return cannot(`real hosts cannot play ${words.join(', ')}`);
  const saved = means.real ? undefined : savedOf(scenario);
  if (saved === 'none') return cannot('it has no saved outcome');
  if (saved === 'out of date') {
    const why = `${savedFileOf(scenario)} has the outcome of other steps or settings; save it again`;
    return { name, file, verdict: 'differs', why };
  }
  const results = [await play(scenario, means.pool, scenario.seed)];
  if (!saved) results.push(await play(scenario, means.pool, scenario.seed, means.real));
  const broken = results.find(
    ({ failure, interrupted }) => interrupted || (failure?.exit ?? 1) > 1,
  );
  if (broken) return { ...cannot(broken.failure?.message ?? 'it was stopped'), isBroken: true };
  const unsupported = unsupportedIn(results.at(-1)!);
  if (unsupported) return cannot(unsupported);
  const simulated = outcomeOf(results[0]!);
  const real = saved ?? {
    ...results[1]!.real!,
    simulationMs: simulated.wallTimeMs,
    outcome: outcomeOf(results[1]!),
  };
  const differences = await differencesOf(scenario, {
    ...{ simulated, real: real.outcome, slackMs: real.slackMs },
    again: async (seed) => outcomeOf(await play(scenario, means.pool, seed)),
  });
  const verdict = differences.length === 0 ? 'same' : 'differs';
  const savedAs = means.save ? save(scenario, real) : undefined;
  return { name, file, verdict, differences, simulated, real, savedAs };
}

async function play(
  scenario: ScenarioModel,
  pool: RunPool,
  seed: number,
  real?: RealOptions,
): Promise<ScenarioResult> {
  const executor = real ? 'real' : 'inline';
  const options = { seed, executor, real, keepStates: true, keepTrace: false } as const;
  return (await pool.run({ scenario, options: { ...options, perThread: 1, windows: 'reach' } }))
    .result;
}

function unsupportedIn({ steps }: ScenarioResult): string | undefined {
  const output = steps.flatMap(({ commands }) => commands.flatMap((command) => command.output));
  return UNSUPPORTED.exec(output.map(({ text }) => text).join(''))?.[1];
}
