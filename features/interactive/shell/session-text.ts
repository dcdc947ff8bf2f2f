/** Formats the typed steps of a session as a scenario file. */

import { basename, dirname, resolve } from 'node:path';
import { relativeReference } from '../../../core/base/util/paths.ts';
import type { Files } from '../../../core/scenario/load/files.ts';
import { type BaseOverrides, formatScenarioHeader } from './base.ts';
import type { TypedStep } from './plain-step.ts';
import { formatStep } from './step-text.ts';

export interface SessionOrigin {
  readonly file: string;
  readonly source: string;
  readonly choices: BaseOverrides;
}

/** Formats the session as a scenario to be saved at `path`. Makes the scenario's paths relative to that file. */
export function formatSession(
  path: string,
  steps: readonly Pick<TypedStep, 'step'>[],
  origin: SessionOrigin,
  files?: Files,
): string {
  const { file, source, choices } = origin;
  const name = basename(path)
    .replace(/\.ya?ml$/, '')
    .replaceAll(/[-_]+/g, ' ');
  const lines = steps.map(({ step }) => formatStep(step)).join('');
  const timeline = lines === '' ? 'timeline: []\n' : `timeline:\n${lines}`;

  return (
    schemaLine(origin, path) +
    formatScenarioHeader(file, source, choices, { path, name }, files) +
    timeline
  );
}

/** Returns the base file's `yaml-language-server` schema comment, if any, with its path adjusted for the new file. */
function schemaLine({ file, source }: SessionOrigin, path: string): string {
  const [, schema] = /^# yaml-language-server: \$schema=(\S+)$/m.exec(source) ?? [];
  if (schema === undefined) return '';
  const scenarioSchema = schema.replace(/[^/]*$/, 'scenario.json');
  const moved = relativeReference(dirname(resolve(path)), resolve(dirname(file), scenarioSchema));
  const isUrl = /^\w+:\/\//.test(schema);
  return `# yaml-language-server: $schema=${isUrl ? scenarioSchema : moved}\n`;
}
