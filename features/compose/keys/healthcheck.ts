/** `healthcheck`, with Docker's defaults. */

import {
  HEALTHCHECK_DEFAULTS,
  type HealthcheckPlan,
} from '../../../core/plugin/declarations/containers.ts';
import type { Span } from '../../../core/plugin/values/source.ts';
import type { ComposeField } from '../fields/field.ts';
import { millisOf } from './duration.ts';

export const TEST_FORMS = ['CMD', 'CMD-SHELL', 'NONE'];

export class Healthcheck {
  readonly #check: ComposeField;

  constructor(check: ComposeField) {
    this.#check = check;
  }

  get isDisabled(): boolean {
    return this.#check.get('disable').text === 'true';
  }

  /** One of `TEST_FORMS`, and then the words of the command. Empty if the service has no `test`. */
  get test(): string[] {
    const test = this.#check.get('test').last;
    return test.text === undefined ? test.texts : ['CMD-SHELL', test.text];
  }

  get testAt(): Span {
    return this.#check.get('test').at();
  }

  get intervalMs(): number {
    return millisOf(this.#check.get('interval')) || HEALTHCHECK_DEFAULTS.intervalMs;
  }

  /** What the service sets. Docker takes the rest from the image, and a zero for no value. */
  get settings(): Partial<HealthcheckPlan> {
    const test = this.isDisabled ? ['NONE'] : this.test;
    const numbers = {
      intervalMs: millisOf(this.#check.get('interval')),
      timeoutMs: millisOf(this.#check.get('timeout')),
      startPeriodMs: millisOf(this.#check.get('start_period')),
      startIntervalMs: millisOf(this.#check.get('start_interval')),
      retries: Number(this.#check.get('retries').text),
    };
    const set = Object.entries(numbers).filter(([, value]) => value);
    return { ...(test.length > 0 && { test }), ...Object.fromEntries(set) };
  }
}
