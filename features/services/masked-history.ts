/** Masks the secrets in a history. Equal values stay equal and different ones different, which preserves the verdict. */

import { getOrCreate } from '../../core/base/util/maps.ts';
import type { SavedOperation } from '../../core/plugin/history/jepsen/format.ts';
import type { RecordedOperation } from '../../core/timeline/workloads/recorded.ts';
import { maskSecrets, SecretMask } from '../../report/redaction/secret-mask.ts';

/** The models need these names, even if a password equals one. */
const INPUT_FIELDS = ['op', 'key', 'value', 'expected'];

export function maskedHistory(
  operations: readonly RecordedOperation[],
  knownSecrets: SecretMask,
): SavedOperation[] {
  const mask = new SecretMask(
    knownSecrets,
    operations.flatMap(({ input, output }) => [input, output]),
  );
  const [texts, numbers] = [new Map<string, string>(), new Map<string, number>()];
  const inText = (text: string) => getOrCreate(texts, text, () => maskSecrets(mask.inData(text)));

  // Different secrets look the same once masked, so each distinct original gets a suffix: `#1`, `#2` and so on.
  const inString = (text: string) =>
    inText(text) === text
      ? text
      : `${inText(text)}#${getOrCreate(numbers, text, () => numbers.size + 1)}`;

  const inValue = (value: unknown): unknown => {
    if (typeof value === 'string') return inString(value);
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map(inValue);

    return Object.fromEntries(
      Object.entries(value).map(([name, field]) => [
        INPUT_FIELDS.includes(name) ? name : inString(name),
        inValue(field),
      ]),
    );
  };

  const inInput = (input: unknown): unknown => {
    const { op, ...fields } = Object(input);
    return op === undefined ? inValue(input) : { op, ...(inValue(fields) as object) };
  };

  return operations.map(({ client, input, output, startMs, server, isFinal, end, outcome }) => ({
    client,
    input: inInput(input),
    output: inValue(output),
    startMs,
    server,
    isFinal,
    completion: end && {
      outcome: outcome!,
      atMs: end.time / 1_000,
      error: inText(String(end.data.why ?? '')),
    },
  }));
}
