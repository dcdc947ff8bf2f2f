/** `RANDOM` and `SECONDS`, whose values are computed each time that they are read. */

import type { System } from '../../../core/plugin/index.ts';

const MAX_RANDOM = 32_767;

export class DynamicVariables {
  /** The monotonic time at which `SECONDS` was 0. */
  originMs: number;

  constructor(private readonly sys: System) {
    this.originMs = sys.clock.monotonic();
  }

  /** Returns undefined for an ordinary variable. */
  get(name: string): string | undefined {
    const { sys, originMs } = this;
    if (name === 'RANDOM') return String(sys.random('RANDOM').int(0, MAX_RANDOM));
    if (name === 'SECONDS') return String(Math.floor((sys.clock.monotonic() - originMs) / 1_000));
    return undefined;
  }

  onAssign(name: string, value: string): void {
    if (name !== 'SECONDS') return;
    const seconds = /^-?\d+$/.test(value) ? Number(value) : 0;
    this.originMs = this.sys.clock.monotonic() - seconds * 1_000;
  }
}
