/**
 * Lossless JSON for plain data. Values without a JSON equivalent become `{ "$": [kind, text] }`.
 * Keys whose value is undefined are omitted, and so read back as undefined.
 */

type Tagged = readonly [kind: 'number' | 'bigint' | 'bytes', text: string];

/** Serializes a value as one line of JSON. */
export function stringifyTagged(value: unknown): string {
  return JSON.stringify(value, function (this: Record<string, unknown>, key) {
    // Read `this[key]` instead of the `value` parameter, in which `toJSON` has already converted byte buffers.
    const original = this[key];
    const tagged = tag(original);
    return tagged ? { $: tagged } : original;
  });
}

/** `revive` may replace each value, the innermost first. @throws SyntaxError */
export function parseTagged(text: string, revive = (value: unknown) => value): unknown {
  return JSON.parse(text, (_, value: unknown) => {
    const tagged = (value as { readonly $?: Tagged } | null)?.$;
    return Array.isArray(tagged) ? untag(tagged as unknown as Tagged) : revive(value);
  });
}

function tag(value: unknown): Tagged | undefined {
  if (typeof value === 'number' && !Number.isFinite(value)) return ['number', String(value)];
  if (typeof value === 'bigint') return ['bigint', String(value)];
  if (value instanceof Uint8Array) return ['bytes', Buffer.from(value).toString('base64')];
  return undefined;
}

function untag([kind, text]: Tagged): number | bigint | Uint8Array {
  if (kind === 'bytes') return new Uint8Array(Buffer.from(text, 'base64'));
  return kind === 'bigint' ? BigInt(text) : Number(text);
}
