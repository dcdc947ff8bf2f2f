/** The options that change a run, as `--last-failed` stores and repeats them. */

import type { Command } from 'commander';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { SecretMask } from '../../../report/redaction/secret-mask.ts';
import type { RunFlags } from '../../flags/run-flags.ts';
import type { RunSettings } from './settings.ts';

/** The flags that are part of a run's identity; see {@link identityOf}. */
const IDENTIFYING = ['uptime', 'param', 'software', 'maxTime', 'slack'] as const;

export interface StoredOptions
  extends Pick<RunFlags, (typeof IDENTIFYING)[number] | 'verifyDeterminism'> {
  readonly isStrict?: boolean;
  readonly isReal?: boolean;
  /** The names of parameters whose values must not be stored. */
  readonly secretParams?: readonly string[];
}

/** Returns the options set by flags or the environment. Omits the configuration file, which every run reads anyway. */
export function typedOptions(
  flags: RunFlags,
  settings: RunSettings,
  command: Command,
): StoredOptions {
  const isTyped = (flag: keyof RunFlags) =>
    ['cli', 'env'].includes(command.getOptionValueSource(flag) ?? '');
  return {
    ...Object.fromEntries(IDENTIFYING.filter(isTyped).map((flag) => [flag, flags[flag]])),
    ...(isTyped('strict') && { isStrict: settings.isStrict }),
    ...(settings.verifyDeterminism && { verifyDeterminism: true }),
    ...(settings.executor === 'real' && { isReal: true }),
  };
}

/** Keeps what applies to the scenario, and replaces secret parameters with their names. */
export function optionsToStore(
  options: StoredOptions,
  { params, uptime }: ScenarioModel,
  mask: SecretMask,
): StoredOptions {
  const given = Object.entries(params);
  const withParams = given.length > 0 ? new SecretMask(mask, params) : mask;
  const isSecret = (value: string) =>
    withParams.inTitle(value, [value]) !== value || withParams.secrets.has(value);
  const plain = given.filter(([, value]) => !isSecret(value));
  const secretParams = given.filter(([, value]) => isSecret(value)).map(([name]) => name);

  return {
    ...options,
    uptime: uptime && options.uptime,
    param: plain.length > 0 ? Object.fromEntries(plain) : undefined,
    secretParams: secretParams.length > 0 ? secretParams : undefined,
  };
}

/** Two runs of a scenario and a seed are the same if this is equal. */
export function identityOf(options: StoredOptions): string {
  const { uptime, param = {}, software = {}, maxTime, slack, isReal, secretParams = [] } = options;
  const maps = [param, software].map((map) => Object.entries(map).sort());
  return JSON.stringify([uptime, maxTime, slack, isReal, secretParams, ...maps]);
}

/**
 * Merges the options of a repeated run: what is typed now overrides what was stored. Secret parameters and
 * `--executor real` are never carried over; `repeat-failed.ts` asks the user to give them again.
 */
export function overriddenBy(typed: StoredOptions, stored: StoredOptions): StoredOptions {
  const { secretParams: _, isReal: __, ...repeated } = stored;
  return {
    ...repeated,
    ...typed,
    param: { ...stored.param, ...typed.param },
    software: { ...stored.software, ...typed.software },
  };
}
