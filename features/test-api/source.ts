/** The source of a scenario in a test: a file, YAML text, or a JavaScript object. */

import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { readText } from '../../core/base/input/text.ts';
import type { ServedFile } from '../interactive/load-served.ts';
import { WrongScenario } from './problems.ts';

/** A path, a URL, multi-line YAML text, or the equivalent JavaScript object. */
export type ScenarioSource = string | URL | Readonly<Record<string, unknown>>;

/** The file name in reports for a scenario without a file. */
export const INLINE_NAME = 'inline.yaml';

/** Reads a scenario source. `cluster`, if given, overrides its `cluster:` key. Paths are relative to `directory`. */
export async function readSource(
  source: ScenarioSource,
  cluster: unknown,
  directory: string,
): Promise<ServedFile> {
  if (source instanceof URL)
    return withCluster({ name: fileURLToPath(source) }, cluster, directory);
  if (typeof source === 'string') {
    const file = source.includes('\n')
      ? { name: INLINE_NAME, text: dedented(source) }
      : { name: source };
    return withCluster(file, cluster, directory);
  }

  const { stringify } = await import('yaml');
  const scenario = cluster === undefined ? source : { ...source, cluster };
  rejectUnsafeIntegers(scenario, '');

  const text = stringify(scenario, { lineWidth: 0, aliasDuplicateObjects: false });
  return { name: INLINE_NAME, text };
}

/** Appends the `cluster:` key to the end of the scenario text, so that existing line numbers do not change. */
function withCluster({ name, text }: ServedFile, cluster: unknown, directory: string): ServedFile {
  if (cluster === undefined) return { name, text };
  rejectUnsafeIntegers(cluster, 'cluster');
  const scenarioText = (text ?? readText(resolve(directory, name))).replace(/\n*$/, '\n');
  return { name, text: `${scenarioText}cluster: ${JSON.stringify(cluster)}\n` };
}

/** Rejects integers that JavaScript has rounded, such as session ids and zxids. */
function rejectUnsafeIntegers(value: unknown, path: string): void {
  if (typeof value === 'number' && Number.isInteger(value) && !Number.isSafeInteger(value)) {
    const hint = 'use a string or a bigint';
    throw new WrongScenario(`\`${path}\`: JavaScript rounds the number ${value}; ${hint}`);
  }
  if (typeof value !== 'object' || value === null) return;
  for (const [key, inner] of Object.entries(value)) {
    rejectUnsafeIntegers(inner, path === '' ? key : `${path}.${key}`);
  }
}

/** Strips the common indentation and the leading line break from a template literal. */
function dedented(text: string): string {
  const lines = text.replace(/^[ \t]*\n/, '').split('\n');
  const nonBlankLines = lines.filter((line) => line.trim() !== '');
  if (nonBlankLines.length === 0) throw new WrongScenario('the scenario is empty');
  const indent = Math.min(...nonBlankLines.map(indentOf));
  return lines.map((line) => line.slice(Math.min(indent, indentOf(line)))).join('\n');
}

function indentOf(line: string): number {
  return /^ */.exec(line)![0].length;
}
