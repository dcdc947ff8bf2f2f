/** Formats the examples in plugin definitions as YAML. */

import { isRecord } from '../../base/util/records.ts';

const PLAIN_CHARACTERS = /^[\w./%-][\w ./:%-]*$/;
const KEY_SEPARATOR_OR_TRAILING_SPACE = /: |\s$/;

export function toFlowYaml(example: Readonly<Record<string, unknown>>): string {
  const entries = Object.entries(example).map(([key, value]) => `${key}: ${flowValue(value)}`);
  return `{ ${entries.join(', ')} }`;
}

function flowValue(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(flowValue).join(', ')}]`;
  if (isRecord(value)) return toFlowYaml(value);
  const text = String(value);
  const isPlainScalar = PLAIN_CHARACTERS.test(text) && !KEY_SEPARATOR_OR_TRAILING_SPACE.test(text);
  return isPlainScalar ? text : JSON.stringify(text);
}
