/**
 * Replaces the default uptime and restart times with none, before each test file. Most tests assert on the times or the
 * trace of a run that is about something else, and need not pay for its idling. A file that tests what users get
 * calls `useDefaultTiming`. Child processes always have the defaults.
 */

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

type Module = typeof import('../../core/scenario/default-timing.ts');
type Timing = Module['DEFAULT_TIMING'];

const NONE: Timing = { uptime: () => undefined, restartTimes: () => ({}) };

/** The bundle is missing if no selected test needs it. */
const COPIES = ['core/scenario/default-timing.ts', 'dist/core/scenario/default-timing.js']
  .map((path) => resolve(path))
  .filter(existsSync);

const modules: Module[] = await Promise.all(COPIES.map((path) => import(pathToFileURL(path).href)));
const timings = modules.map(({ DEFAULT_TIMING }) => DEFAULT_TIMING);

/** Removes the defaults. Each object inherits them instead, so that they outlive this module. */
export function useShortTiming(): void {
  for (const timing of timings) {
    if (Object.getPrototypeOf(timing) === Object.prototype)
      Object.setPrototypeOf(timing, { ...timing });
    Object.assign(timing, NONE);
  }
}

/** Restores the defaults for the rest of the test file. Call it before loading a scenario. */
export function useDefaultTiming(): void {
  for (const timing of timings) Object.assign(timing, Object.getPrototypeOf(timing));
}
