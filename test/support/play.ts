/**
 * `play` and `playAll` for tests that assert on what was simulated, and so need no verdict on what the scenario proves.
 * They are not strict, unless the test says so or asks for a project's settings.
 */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as api from '../../features/test-api/index.ts';
import { scratchDirectory } from './scratch.ts';

const withDefaults = <O extends { readonly config?: unknown }>(options = {} as O): O =>
  options.config ? options : { strict: false, ...options };

export const play: typeof api.play = (source, options) => api.play(source, withDefaults(options));

export const playAll: typeof api.playAll = (source, options) =>
  api.playAll(source, withDefaults(options));

/** Plays a scenario strictly and from a file, where it cannot leave its assertions to the test. */
export function playAsFile(scenario: string | object): Promise<api.PlayedRun> {
  const file = join(scratchDirectory(), 's.yaml');
  writeFileSync(file, typeof scenario === 'string' ? scenario : JSON.stringify(scenario));
  return api.play(file, { config: false });
}
