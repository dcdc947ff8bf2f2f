/** What the command line does before real runs: refuses what they cannot play, and installs the rest. */

import { QuorateError } from '../errors/quorate-error.ts';
import { IMPORTED } from '../plugin/loader.ts';
import { listOf } from '../plugin/problem.ts';
import type { ScenarioModel } from '../scenario/model.ts';
import { registryOf } from '../scenario/run/machines.ts';
import { install } from './machine/install.ts';
import type { RealOptions } from './run.ts';
import { loadSides, sidesOf } from './sides.ts';
import { commandsOf, type Refusal, refusalsOf } from './words.ts';

export const DEFAULT_SLACK_MS = 30_000;

export interface RealWishes {
  readonly slackMs: number | undefined;
  /** `product=version` */
  readonly software: readonly string[];
  readonly tell: (text: string) => void;
}

export async function refusalsIn(scenario: ScenarioModel): Promise<Refusal[]> {
  const registry = await registryOf(scenario, IMPORTED);
  return refusalsOf(scenario, registry, await sidesOf(registry));
}

/** @throws QuorateError real/bad-software, and the errors of {@link install} */
export async function prepare(
  scenarios: readonly ScenarioModel[],
  { slackMs = DEFAULT_SLACK_MS, software, tell }: RealWishes,
): Promise<RealOptions> {
  const versions = await versionsIn(software);
  const registries = await Promise.all(scenarios.map((one) => registryOf(one, IMPORTED)));
  const sides = await sidesOf({ plugins: registries.flatMap(({ plugins }) => plugins) });
  const packages = Object.assign({}, ...sides.map((side) => side.packages));
  const commands = scenarios.flatMap(commandsOf).filter((name) => Object.hasOwn(packages, name));
  const programs = Object.fromEntries(commands.map((name) => [name, packages[name]]));
  return { ...(await install({ sides, versions, programs, tell })), slackMs };
}

async function versionsIn(software: readonly string[]): Promise<Record<string, string>> {
  const products = (await loadSides()).flatMap((side) => Object.keys(side.versions ?? {}));
  return Object.fromEntries(
    software.map((text) => {
      const [, product = '', version] = /^([^=]+)=(\d[\w.-]*)$/.exec(text.trim()) ?? [];
      if (products.includes(product)) return [product, version!];
      throw new QuorateError('real/bad-software', { text, products: listOf(products) });
    }),
  );
}
