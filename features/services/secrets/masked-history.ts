/** Masks the secrets in a history. Equal values stay equal and different ones different, which preserves the verdict. */

import type { SavedOperation } from '../../../core/plugin/history/jepsen/format.ts';
import type { RecordedOperation } from '../../../core/timeline/workloads/recorded.ts';
import { maskSecrets, SecretMask } from '../../../report/redaction/secret-mask.ts';

/** The models need these names, even if a password equals one. */
const INPUT_FIELDS = ['op', 'key', 'value', 'expected'];

export function maskedHistory(
  operations: readonly RecordedOperation[],
  knownSecrets: SecretMask,
): SavedOperation[] {
  const values = operations.flatMap(({ input, output }) => [input, output]);
  const mask = new HistoryMask(new SecretMask(knownSecrets, values));

  return operations.map(({ client, input, output, startMs, server, isFinal, end, outcome }) => ({
    client,
    input: mask.inInput(input),
    output: mask.inValue(output),
    startMs,
    server,
    isFinal,
    completion: end && {
      outcome: outcome!,
      atMs: end.time / 1_000,
      error: mask.inText(String(end.data.why ?? '')),
    },
  }));
}

class HistoryMask {
  /** Both are keyed by the original text. */
  readonly #maskedTexts = new Map<string, string>();
  readonly #suffixes = new Map<string, number>();

  constructor(private readonly secrets: SecretMask) {}

  /** Keeps the name of the operation. */
  inInput(input: unknown): unknown {
    const { op, ...fields } = Object(input);
    if (op === undefined) return this.inValue(input);
    return { op, ...this.#inFields(fields) };
  }

  inValue(value: unknown): unknown {
    if (typeof value === 'string') return this.#maskDistinctly(value);
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map((item) => this.inValue(item));
    return this.#inFields(value);
  }

  inText(text: string): string {
    return this.#maskedTexts.getOrInsertComputed(text, () =>
      maskSecrets(this.secrets.inData(text)),
    );
  }

  #inFields(fields: object): object {
    const entries = Object.entries(fields).map(([name, value]) => [
      INPUT_FIELDS.includes(name) ? name : this.#maskDistinctly(name),
      this.inValue(value),
    ]);
    return Object.fromEntries(entries);
  }

  /** Different secrets look the same once masked, so each distinct original gets a suffix: `#1`, `#2` and so on. */
  #maskDistinctly(text: string): string {
    const masked = this.inText(text);
    if (masked === text) return text;

    const suffix = this.#suffixes.getOrInsertComputed(text, () => this.#suffixes.size + 1);
    return `${masked}#${suffix}`;
  }
}
