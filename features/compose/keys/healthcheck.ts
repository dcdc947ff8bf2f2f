/** `healthcheck`, with Docker's defaults. */

import type { Span } from '../../../core/plugin/values/source.ts';
import type { ComposeField } from '../fields/field.ts';
import { millisOf } from './duration.ts';

export const TEST_FORMS = ['CMD', 'CMD-SHELL', 'NONE'];

const DEFAULTS = { intervalMs: 30_000, timeoutMs: 30_000, retries: 3 };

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
    return millisOf(this.#check.get('interval')) || DEFAULTS.intervalMs;
  }

  get timeoutMs(): number {
    return millisOf(this.#check.get('timeout')) || DEFAULTS.timeoutMs;
  }

  get retries(): number {
    return Number(this.#check.get('retries').text) || DEFAULTS.retries;
  }

  get startPeriodMs(): number {
    return millisOf(this.#check.get('start_period')) ?? 0;
  }
}
