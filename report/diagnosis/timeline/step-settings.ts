/** Lists the properties that a scenario or a step has set or removed, with the values that are safe to print. */

import { uniqueBy } from '../../../core/base/util/lists.ts';
import { mayBeSecret, SECRET_MASK } from '../../../core/base/util/secret-names.ts';
import { keyCatalogue } from '../../../core/plugin/keys/key-catalogue.ts';
import type { Registry } from '../../../core/plugin/loading/registry.ts';
import type { OwnSetting, StepSetting } from '../../../core/result/failure-facts.ts';
import type { ScenarioModel, Step } from '../../../core/scenario/model.ts';
import { baseName, type RecordedChange } from '../causes/changes.ts';

const PLAIN_VALUE = /^(true|false|-?\d{1,5})?$/;

/** @param changes what the hosts have recorded of this step */
export function settingsOf(
  step: Step | undefined,
  changes: readonly RecordedChange[],
  registry: Registry,
): StepSetting[] {
  if (step?.verb === 'configure') return configuredSettings(step, changes);

  const settings = changes.flatMap(({ path, key, value }) => {
    if (key === undefined) return [];
    const file = baseName(path);
    if (value === undefined) return { file, key };

    // A copied file may hold a secret under any name, so the value of an unknown property must be in the command.
    const isKnown = registry.configurationFiles.get(file)?.definition.keys[key] !== undefined;
    const isTyped = step?.verb === 'run' && step.text.includes(value);
    return { file, key, value: isKnown || isTyped ? masked(key, value) : SECRET_MASK };
  });
  return uniqueBy(settings, (setting) => JSON.stringify(setting));
}

/** The properties that the scenario's own file sets in its cluster. Those of a shared cluster file are less suspect. */
export function ownSettings(scenario: ScenarioModel, registry: Registry): OwnSetting[] {
  return (scenario.writtenKeys ?? []).flatMap(({ file, key, place, hosts }) => {
    const readers = scenario.cluster.hosts.filter(({ conf }) => conf[file]);
    const value = readers.find(({ name }) => name === hosts[0])?.conf[file]?.keys[key] ?? '';
    if (place.file !== scenario.file) return [];

    // An unknown property may hold a secret under any name.
    const isQuotable = keyCatalogue(registry).about({ file, key }).type || PLAIN_VALUE.test(value);
    return {
      file,
      key,
      value: isQuotable ? masked(key, value) : SECRET_MASK,
      place: { file: place.file, line: place.line },
      ...(hosts.length < readers.length && { hosts }),
    };
  });
}

function configuredSettings(
  { file, set, unset, start }: Step<'configure'>,
  changes: readonly RecordedChange[],
): StepSetting[] {
  if (start) return [];

  const assigned = Object.entries(set).map(([key, written]) => {
    // The recorded value has its placeholders filled in.
    const value = changes.find((change) => change.key === key)?.value ?? written;
    return { file, key, value: masked(key, value) };
  });
  return [...assigned, ...unset.map((key) => ({ file, key }))];
}

function masked(key: string, value: string): string {
  return mayBeSecret(key, value) ? SECRET_MASK : value;
}
