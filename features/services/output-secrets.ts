/**
 * Masks the secrets that real processes can print although no input file has them. Like all masking, it comes after the
 * verdict: otherwise a check that no password is ever logged would always hold.
 */

import { mayBeSecret } from '../../core/base/util/secret-names.ts';
import { isDistinctive } from '../../core/redaction/find-secrets.ts';
import { SecretMask } from '../../core/redaction/secret-mask.ts';
import type { RunReport } from '../../core/runner/run.ts';

/** Their names only resemble those of passwords. */
const DIRECTORY_VARIABLES = ['PWD', 'OLDPWD'];

/** The secrets in the environment that every real process inherits. */
export function inheritedSecrets(): SecretMask {
  const variables = Object.entries(process.env).filter(
    ([name]) => !DIRECTORY_VARIABLES.includes(name),
  );
  // CI keeps its credentials here, so names such as `PAYMENT_KEY` count too.
  const suspects = variables.flatMap(([name, value = '']) =>
    mayBeSecret(name, '') && isDistinctive(value) ? { secret: value } : [],
  );
  return new SecretMask(Object.fromEntries(variables), suspects);
}

/** Masks the known secrets, and those that the data names itself, as in `password=…`. */
export function withoutSecrets<T>(data: T, known: SecretMask): T {
  return new SecretMask(known, data).inData(data);
}

export function maskedReport(
  { result, trace, ...collected }: RunReport,
  known: SecretMask,
): RunReport {
  // The first two identify the run. `--update` writes the last to the scenario file, where they must still match.
  const { name, cell, rewrites, ...reported } = result;
  const mask = new SecretMask(known, reported, collected);
  return {
    ...mask.inData(collected),
    result: { ...mask.inData(reported), name, cell, rewrites: inheritedSecrets().inData(rewrites) },
    trace: trace.map((record) => withoutSecrets(record, mask)),
  };
}
