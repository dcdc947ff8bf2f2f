/** Decides which console output of a user's plugins a run prints, and masks its secrets. */

import { areBuiltIn } from '../plugin/loading/reserved.ts';
import type { ScenarioModel } from '../scenario/model.ts';
import { type ConsoleFilter, setConsoleFilter } from '../workers/host-console.ts';

/** The options of a run whose console output another run prints. */
export const SILENT = { silentUntilUs: Number.POSITIVE_INFINITY } as const;

/** Where a thread gets the secrets from: the spellings of a mask, or a scenario to search. */
export type SecretSource =
  { readonly spellings: ReadonlyMap<string, string> } | { readonly scenario: ScenarioModel };

export type MaskLoader = (source: SecretSource) => Promise<ConsoleFilter['mask']>;

export interface ConsoleOptions {
  /** Plugins' console output before this virtual time is not printed. Default: 0. */
  readonly silentUntilUs?: number | undefined;
  /** Undefined if there is nothing to mask. */
  readonly secrets?: SecretSource | undefined;
}

/** Built-in plugins never use the console, so their threads need no mask. */
export function secretsToMask(
  scenario: ScenarioModel,
  source: SecretSource = { scenario },
): SecretSource | undefined {
  const isEmpty = 'spellings' in source && source.spellings.size === 0;
  return isEmpty || areBuiltIn(scenario.cluster.plugins) ? undefined : source;
}

/** Applies to the calling thread, until its next run. */
export async function filterConsole(
  loadMask: MaskLoader,
  { silentUntilUs = 0, secrets }: ConsoleOptions = {},
): Promise<void> {
  const mask = secrets ? await loadMask(secrets) : (text: string) => text;
  setConsoleFilter({ silentUntilUs, mask });
}
