/** The names that plugins define, as plain data, for a shell that may run in another process. */

import { mapValues } from '../../base/util/records.ts';
import { faultLasts } from '../declarations/define.ts';
import type { Registry } from './registry.ts';

export interface PluginNames {
  /** For each fault name: whether the fault lasts until it is healed, and the names of its options. */
  readonly faults: Readonly<
    Record<string, { readonly lasts: boolean; readonly options: readonly string[] }>
  >;
  /** Role name, as `jps` prints it -> its states. */
  readonly roles: Readonly<Record<string, readonly string[]>>;
  readonly commands: readonly string[];
  readonly events: readonly string[];
  readonly expectations: readonly string[];
}

export function collectPluginNames(registry: Registry): PluginNames {
  return {
    faults: mapValues(Object.fromEntries(registry.faults), ({ definition }) => ({
      lasts: faultLasts(definition),
      options: Object.keys(definition.options),
    })),
    roles: mapValues(Object.fromEntries(registry.roles), ({ definition }) => definition.states),
    commands: [...registry.commands.keys()],
    events: [...registry.events.keys()],
    expectations: [...registry.expectations.keys()],
  };
}
