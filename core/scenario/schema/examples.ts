/** Formats the examples in plugin definitions as YAML. */

import { isRecord } from '../../base/util/records.ts';

export function toFlowYaml(example: Readonly<Record<string, unknown>>): string {
  const entries = Object.entries(example).map(([key, value]) => `${key}: ${flowValue(value)}`);
  return `{ ${entries.join(', ')} }`;
}

function flowValue(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(flowValue).join(', ')}]`;
  if (isRecord(value)) return toFlowYaml(value);
  const text = String(value);
  return /^[\w./%-][\w ./:%-]*$/.test(text) && !/: |\s$/.test(text) ? text : JSON.stringify(text);
}
