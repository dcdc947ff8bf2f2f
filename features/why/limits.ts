/** The time-outs and counts of retries that ran out in a run, and the scenario with higher ones. */

import { groupBy, maxBy } from '../../core/base/util/lists.ts';
import type { ConfPlan, HostPlan } from '../../core/plugin/cluster-plan.ts';
import { keyCatalogue } from '../../core/plugin/keys/key-catalogue.ts';
import type { Registry } from '../../core/plugin/loading/registry.ts';
import type { SpentLimit } from '../../core/runner/collectors/progress.ts';
import type { ScenarioModel, Step } from '../../core/scenario/model.ts';
import { removeXmlProperty, setKey } from '../../core/stdlib/formats/edit-keys.ts';

export interface LimitCandidate {
  /** The name of the file that declares the key. */
  readonly file: string;
  readonly limit: string;
  /** The value with which it ran out, and the one to try. */
  readonly was: string;
  readonly value: string;
  /** A value between these two. */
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

  /** @param steps those that ran, since a `configure` among them decides the value */
  candidates(
    spent: readonly SpentLimit[],
    hosts: readonly HostPlan[],
    steps: readonly Step[],
  ): LimitCandidate[] {
    return groupBy(spent, ({ key }) => key).flatMap((same) => {
      const limit = same[0]!.key;
      const file = this.fileOf(limit);
      if (file === undefined) return [];
      const values = same.map(({ lane, amount }) => {
        const host = hosts.find(({ index }) => index === lane);
        const written = this.configured(limit, steps) ?? (host && this.planned(limit, file, host));
        // A value such as -1 stands for an amount that the program works out.
        return written && AMOUNT.test(written.trim()) ? written.trim() : String(Math.ceil(amount));
      });
      const was = maxBy(values, Number.parseFloat)!;
      const by = (factor: number) => ({ file, limit, was, value: multiplied(was, factor) });
      return { ...by(HIGH_FACTOR), lower: by(LOW_FACTOR) };
    });
  }

  /** The new values hold on all hosts from the start, and no `configure` takes them back. */
  raised(scenario: ScenarioModel, limits: readonly LimitCandidate[]): ScenarioModel {
    let {
      timeline,
      cluster: { hosts },
    } = scenario;
    for (const limit of limits) {
      hosts = hosts.map((host) => this.onHost(host, limit));
      timeline = timeline.map((step) => this.inStep(step, limit));
    }
    return { ...scenario, timeline, cluster: { ...scenario.cluster, hosts } };
  }

  private fileOf(key: string): string | undefined {
    const [name] =
      [...this.registry.configurationFiles].find(
        ([, { definition }]) =>
          Object.hasOwn(definition.keys, key) && definition.format !== 'document',
      ) ?? [];
    return name;
  }

  private configured(key: string, steps: readonly Step[]): string | undefined {
    const values = steps.flatMap((step) =>
      step.verb === 'configure'
        ? Object.entries(step.set).filter(([name]) => this.currentName(step.file, name) === key)
        : [],
    );
    return values.at(-1)?.[1];
  }

  private planned(key: string, file: string, host: HostPlan): string | undefined {
    const written = filesWith(key, host).at(-1)?.keys[key];
    return written ?? keyCatalogue(this.registry).defaultOf({ file, key }, host);
  }

  /** A daemon may load several files, so the key is also raised in the others that have it. */
  private onHost(host: HostPlan, { file, limit, value }: LimitCandidate): HostPlan {
    const { path } = this.definitionOf(file);
    const own = host.conf[file] ?? { name: file, path, text: '', keys: {} };
    const conf = { ...host.conf };
    for (const plan of [own, ...filesWith(limit, host)]) {
      const name = host.release?.formerNames?.[limit] ?? limit;
      const includes = Object.entries(plan.includes ?? {}).map(([included, text]) => [
        included,
        removeXmlProperty(text, [limit, name]),
      ]);
      conf[plan.name] = {
        ...plan,
        text: setKey(plan.text, this.definitionOf(plan.name), name, value),
        keys: { ...plan.keys, [limit]: value },
        includes: Object.fromEntries(includes),
      };
    }
    return { ...host, conf };
  }

  private inStep(step: Step, candidate: LimitCandidate): Step {
    if ('steps' in step)
      return { ...step, steps: step.steps.map((inner) => this.inStep(inner, candidate)) };
    if (step.verb !== 'configure') return step;
    const stays = (name: string) => this.currentName(step.file, name) !== candidate.limit;
    const set = Object.fromEntries(Object.entries(step.set).filter(([name]) => stays(name)));
    return { ...step, set, unset: step.unset.filter(stays) };
  }

  private currentName(file: string, key: string): string {
    return this.definitionOf(file).renamed?.[key] ?? key;
  }

  private definitionOf(file: string) {
    return this.registry.configurationFiles.get(file)!.definition;
  }
}

function filesWith(key: string, { conf }: HostPlan): ConfPlan[] {
  return Object.values(conf).filter(({ keys }) => Object.hasOwn(keys, key));
}

/** No retry at all counts as one, which can be multiplied. */
function multiplied(value: string, factor: number): string {
  const [, amount, unit = ''] = AMOUNT.exec(value) ?? [];
  return `${Math.min(Math.max(1, Number(amount)) * factor, MAX_AMOUNT)}${unit}`;
}
