/** Runs before each test file, and attaches the file's CPU time to its result. That includes the time to load it. */

import { afterAll, TestRunner } from 'vitest';
import { usedCpuMs } from './process-time.ts';

export interface CpuUse {
  readonly ms: number;
  /** The first file of a process also pays for loading and compiling the code that later files share. */
  readonly isCold: boolean;
}

declare module 'vitest' {
  interface TaskMeta {
    cpu?: CpuUse;
  }
}

/** A process that has only started Vitest has used less. */
const WARM_AFTER_MS = 10_000;

const startMs = usedCpuMs();
const { file } = TestRunner.getCurrentSuite();

afterAll(() => {
  file.meta.cpu = { ms: usedCpuMs() - startMs, isCold: startMs < WARM_AFTER_MS };
});
