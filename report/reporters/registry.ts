/**
 * The built-in reporters by name, loaded on demand. To add one, create a file in this folder that
 * exports a function from `ReporterOptions` to `Reporter`, and list it here.
 */

import type { Reporter, ReporterFactory, ReporterOptions } from '../reporter.ts';
import { importReporter } from './custom.ts';

const REPORTERS: Readonly<Record<string, () => Promise<ReporterFactory>>> = {
  pretty: async () => (await import('./pretty.ts')).prettyReporter,
  dot: async () => (await import('./dot.ts')).dotReporter,
  json: async () => (await import('./json.ts')).jsonReporter,
  blob: async () => (await import('./blob.ts')).blobReporter,
  junit: async () => (await import('./junit.ts')).junitReporter,
  html: async () => (await import('./html.ts')).htmlReporter,
  tap: async () => (await import('./tap.ts')).tapReporter,
  'github-actions': async () => (await import('./github-actions.ts')).githubActionsReporter,
};

export const REPORTER_NAMES: readonly string[] = Object.keys(REPORTERS);

/**
 * Creates a built-in reporter, or imports a user's reporter module relative to the current folder.
 * @throws QuorateError reporter/unknown, reporter/no-reporter, reporter/threw
 */
export async function makeReporter(name: string, options: ReporterOptions): Promise<Reporter> {
  if (!REPORTER_NAMES.includes(name)) return importReporter(name, REPORTER_NAMES, options);
  const make = await REPORTERS[name]!();
  return make(options);
}
