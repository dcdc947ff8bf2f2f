/** `RANDOM` and `SECONDS`, whose values are computed each time that they are read. */

import type { System } from '../../../core/plugin/index.ts';
import { RandomStream } from '../../../core/plugin/internal.ts';

const MAX_RANDOM = 32_767;

export class DynamicVariables {
  /** The monotonic time at which `SECONDS` was 0. */
  originMs: number;
  /** Set by `RANDOM=42`. The sequence repeats as in bash, but has other numbers. */
  private seeded: RandomStream | undefined;

  constructor(private readonly sys: System) {
    this.originMs = sys.clock.monotonic();
  }

  /** Returns undefined for an ordinary variable. */
  get(name: string): string | undefined {
    const { sys, originMs } = this;
    if (name === 'RANDOM') return String((this.seeded ?? sys.random('RANDOM')).int(0, MAX_RANDOM));
    if (name === 'SECONDS') return String(Math.floor((sys.clock.monotonic() - originMs) / 1_000));
    return undefined;
  }

  onAssign(name: string, value: string): void {
    if (name === 'RANDOM') this.seeded = new RandomStream(0, value);
    if (name !== 'SECONDS') return;
    const seconds = /^-?\d+$/.test(value) ? Number(value) : 0;
    this.originMs = this.sys.clock.monotonic() - seconds * 1_000;
  }
}
