/**
 * Masks the secrets that real processes can print although no input file has them. Like all masking, it comes after the
 * verdict: otherwise a check that no password is ever logged would always hold.
 */

import { mayBeSecret } from '../../../core/base/util/secret-names.ts';
import { startSettings } from '../../../core/plugin/declarations/programs.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { allSteps } from '../../../core/scenario/model.ts';
import { isDistinctive } from '../../../report/redaction/find-secrets.ts';
import { isMadeOfWords } from '../../../report/redaction/readers/settings.ts';
import { SecretMask } from '../../../report/redaction/secret-mask.ts';
import type { RunReport } from '../../run/run.ts';
import { findInputs, type RunInputs } from '../inputs/inputs.ts';
import { privateValues, privateVariables } from './private-values.ts';

/** Variables whose names look like passwords, but which hold directories. */
const DIRECTORY_VARIABLES = ['PWD', 'OLDPWD'];
/** A name that ends in `KEY` without saying that the key protects something. Most such keys are identifiers. */
const ANY_KEY = /(?<!(auth|deploy|encryption|licen[cs]e|master|signing|ssh)_?)key$/i;

function secretsOfVariables(all: readonly (readonly [string, string | undefined])[]): SecretMask {
  const variables = all.filter(([name]) => !DIRECTORY_VARIABLES.includes(name));
  const suspects = variables.flatMap(([name, value = '']) =>
    isSuspect(name, value) ? { secret: value } : [],
  );
  return new SecretMask(Object.fromEntries(variables), suspects);
}

/**
 * The secrets of a run with real processes that the mask of the scenario's files overlooks: those that the programs
 * inherit or are given, those listed under `secrets`, and the private values.
 * @param selects which of the private values to include
 */
export function outsideSecrets(
  scenario: ScenarioModel,
  inputs: RunInputs = findInputs(scenario),
  selects: (value: string) => boolean = () => true,
): SecretMask {
  const { cluster } = scenario;
  const listed = (cluster.secrets ?? []).map(({ env, file }) => ({
    secret: (env && process.env[env]) ?? inputs.files.find(({ path }) => path === file)?.text,
  }));

  // A name or a format can mark a short value as secret too, or a part of one, such as the password in a URL.
  const variables = privateVariables(cluster, inputs);
  const named = variables.map((ofFile) => secretsOfVariables(Object.entries(ofFile)));
  const byOrigin = SecretMask.ofPrivate(privateValues(scenario, inputs).filter(selects));

  const inherited = secretsOfVariables(Object.entries(process.env));
  const given = suspectVariables(scenario);
  return new SecretMask(inherited, given, listed, ...named, byOrigin);
}

function suspectVariables({ cluster, timeline }: ScenarioModel): SecretMask {
  const initial = (cluster.programs ?? []).flatMap((plan) =>
    cluster.hosts.map(({ name }) => startSettings(plan, name, undefined)),
  );
  const changed = allSteps(timeline).flatMap(
    (step) => (step.verb === 'configure' && step.start) || [],
  );

  const variables = [...initial, ...changed].flatMap(({ env }) => Object.entries(env));
  return new SecretMask(
    variables.flatMap(([name, value]) =>
      value && isSuspect(name, value) ? { secret: value } : [],
    ),
  );
}

/** CI keeps its credentials in variables, so `PAYMENT_KEY` counts too. Only its value tells it from `ROUTING_KEY`. */
export function isSuspect(name: string, value: string): boolean {
  if (!mayBeSecret(name, '') || !isDistinctive(value)) return false;
  return !ANY_KEY.test(name) || !isMadeOfWords(value);
}

/** Masks the known secrets, and those that the data names itself, as in `password=…`. */
export function withoutSecrets<T>(data: T, knownSecrets: SecretMask): T {
  return new SecretMask(knownSecrets, data).inData(data);
}

export function maskedReport(
  { result, trace, ...collected }: RunReport,
  knownSecrets: SecretMask,
): RunReport {
  // Leave three fields unmasked. `name` and `cell` identify the run. `--update` writes `rewrites` to the scenario file,
  // and masks only the copy that it reports.
  const { name, cell, rewrites, ...reported } = result;
  const mask = new SecretMask(knownSecrets, reported, collected);
  return {
    ...mask.inData(collected),
    result: { ...mask.inData(reported), name, cell, rewrites },
    trace: trace.map((record) => withoutSecrets(record, mask)),
  };
}
