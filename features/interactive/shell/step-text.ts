/** Formats steps as YAML: short ones on one line, long ones with one key per line. */

import { stringify } from 'yaml';
import type { PlainYaml, TypedStepData } from './plain-step.ts';

const MAX_LINE_LENGTH = 96;
const INDENT = '  ';

/** Formats a step as a timeline item, including the dash and the newline. */
export function formatStep(step: TypedStepData, indent = INDENT): string {
  const line = `${indent}- ${toFlowYaml(step)}\n`;
  const hasBlock = Object.values(step).some(
    (item) => typeof item === 'string' && item.includes('\n'),
  );
  if (line.length <= MAX_LINE_LENGTH && !hasBlock) return line;
  const entries = Object.entries(step).map(([key, value]) =>
    typeof value === 'string' ? formatBlockEntry(key, value) : `${key}: ${toFlowYaml(value)}\n`,
  );
  const lines = entries.join('').replace(/\n(?=.)/g, `\n${indent}  `);
  return `${indent}- ${lines}`;
}

export function toFlowYaml(value: PlainYaml): string {
  if (typeof value === 'string') return formatFlowScalar(value);
  if (Array.isArray(value)) return `[${value.map(toFlowYaml).join(', ')}]`;
  const entries = Object.entries(value).map(
    ([key, item]) => `${formatFlowScalar(key)}: ${toFlowYaml(item)}`,
  );
  return `{ ${entries.join(', ')} }`;
}

/** Adds quotes where flow style requires them. It formats a one-item list, and strips the brackets. */
function formatFlowScalar(text: string): string {
  const options = { collectionStyle: 'flow', flowCollectionPadding: false, lineWidth: 0 } as const;
  return stringify([toYamlScalar(text)], options)
    .trimEnd()
    .slice(1, -1);
}

function formatBlockEntry(key: string, text: string): string {
  return stringify({ [key]: toYamlScalar(text) }, { lineWidth: 0 });
}

/** Converts numbers and booleans, so that they are written without quotes. */
function toYamlScalar(text: string): string | number | boolean {
  if (text === 'true' || text === 'false') return text === 'true';
  const number = Number(text);
  return text !== '' && String(number) === text && Number.isFinite(number) ? number : text;
}
