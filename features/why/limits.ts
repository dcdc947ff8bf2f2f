/** The time-outs and counts of retries that ran out in a run, and the scenario with higher ones. */

import { groupBy, maxBy } from '../../core/base/util/lists.ts';
import type { HostPlan } from '../../core/plugin/cluster-plan.ts';
import { keyCatalogue } from '../../core/plugin/keys/key-catalogue.ts';
import type { Registry } from '../../core/plugin/loading/registry.ts';
import type { SpentLimit } from '../../core/runner/collectors/progress.ts';
import { currentName, fileOfKey, filesWith, withKey } from '../../core/runner/replay/with-key.ts';
import type { ScenarioModel, Step } from '../../core/scenario/model.ts';

export interface LimitCandidate {
  /** The name of the file that declares the key. */
  readonly file: string;
  readonly limit: string;
  /** `was` is the value at which the limit was exhausted, and `value` the higher one to try. */
  readonly was: string;
  readonly value: string;
  /** The same limit with a smaller increase, between `was` and `value`. */
  readonly lower?: LimitCandidate;
}

const HIGH_FACTOR = 10;
const LOW_FACTOR = 3;
/** A whole number with an optional unit, as in `30s`. */
const AMOUNT = /^(\d+)\s*([a-z]*)$/i;
/** Many keys are read as Java's `int`. */
const MAX_AMOUNT = 2 ** 31 - 1;

export class Limits {
  constructor(private readonly registry: Registry) {}

  /** @param steps the steps that ran, since a `configure` step overrides the cluster's value */
  candidates(
    spent: readonly SpentLimit[],
    hosts: readonly HostPlan[],
    steps: readonly Step[],
  ): LimitCandidate[] {
    return groupBy(spent, ({ key }) => key).flatMap((sameKey) => {
      const limit = sameKey[0]!.key;
      const file = fileOfKey(this.registry, limit);
      if (file === undefined) return [];

      const values = sameKey.map(({ lane, amount }) => {
        const host = hosts.find(({ index }) => index === lane);
        const setting =
          this.valueFromSteps(limit, steps) ?? (host && this.valueFromCluster(limit, file, host));
        // A value such as -1 stands for an amount that the program works out.
        return setting && AMOUNT.test(setting.trim()) ? setting.trim() : String(Math.ceil(amount));
      });
      const was = maxBy(values, Number.parseFloat)!;
      const raisedBy = (factor: number) => ({ file, limit, was, value: multiplied(was, factor) });
      return { ...raisedBy(HIGH_FACTOR), lower: raisedBy(LOW_FACTOR) };
    });
  }

  /** The new values hold on all hosts from the start, and no `configure` takes them back. */
  raised(scenario: ScenarioModel, limits: readonly LimitCandidate[]): ScenarioModel {
    return limits.reduce(
      (changed, { file, limit, value }) =>
        withKey(changed, this.registry, { file, key: limit, value }),
      scenario,
    );
  }

  private valueFromSteps(key: string, steps: readonly Step[]): string | undefined {
    const values = steps.flatMap((step) => {
      if (step.verb !== 'configure') return [];
      return Object.entries(step.set)
        .filter(([name]) => currentName(this.registry, step.file, name) === key)
        .map(([, value]) => value);
    });
    return values.at(-1);
  }

  private valueFromCluster(key: string, file: string, host: HostPlan): string | undefined {
    const explicitValue = filesWith(key, host).at(-1)?.keys[key];
    return explicitValue ?? keyCatalogue(this.registry).defaultOf({ file, key }, host);
  }
}

/** Multiplies an amount and keeps its unit. Zero is treated as 1, so that "no retries" can be raised too. */
function multiplied(value: string, factor: number): string {
  const [, amount, unit = ''] = AMOUNT.exec(value) ?? [];
  return `${Math.min(Math.max(1, Number(amount)) * factor, MAX_AMOUNT)}${unit}`;
}
