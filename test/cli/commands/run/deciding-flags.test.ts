/** Each flag of `run` is classified by whether it decides a run, and agrees in that with its configuration key. */

import { expect, test } from 'vitest';
import type { RunFlags } from '../../../../cli/flags/run-flags.ts';
import { type DecidingSettings, NO_SETTINGS } from '../../../../core/scenario/deciding-settings.ts';
import { CONFIG_KEYS } from '../../../../features/config/keys.ts';

/**
 * How a rerun in a report gets each flag of `run`. If the page cannot repeat one, it keeps the report's verdict.
 * A new flag is a type error here, until someone has decided that.
 */
const FLAGS: Record<
  keyof RunFlags,
  keyof DecidingSettings | 'embedded' | 'not repeatable' | 'decides nothing'
> = {
  seed: 'seeds',
  seeds: 'seeds',
  uptime: 'uptime',
  software: 'software',
  maxTime: 'maxTime',
  strict: 'isStrict',
  param: 'embedded',
  name: 'embedded',
  tag: 'embedded',
  shard: 'embedded',
  lastFailed: 'embedded',
  executor: 'not repeatable',
  slack: 'not repeatable',
  allowCommands: 'not repeatable',
  timeout: 'not repeatable',
  verifyDeterminism: 'not repeatable',
  break: 'not repeatable',
  pause: 'not repeatable',
  replay: 'not repeatable',
  update: 'not repeatable',
  bail: 'decides nothing',
  color: 'decides nothing',
  jobs: 'decides nothing',
  junitFormat: 'decides nothing',
  keepLogs: 'decides nothing',
  passWithNoTests: 'decides nothing',
  printConfig: 'decides nothing',
  reporter: 'decides nothing',
  trace: 'decides nothing',
  verbose: 'decides nothing',
  watch: 'decides nothing',
  why: 'decides nothing',
  whyRuns: 'decides nothing',
  retryStalled: 'decides nothing',
};

test('the keys that decide a run are those whose flags set a deciding setting', () => {
  const ofKeys = Object.values(CONFIG_KEYS).flatMap(({ decides, option, isUnlisted }) =>
    decides && !isUnlisted ? option : [],
  );
  const ofFlags = Object.entries(FLAGS).flatMap(([flag, use]) => (use in NO_SETTINGS ? flag : []));
  expect(ofKeys.sort()).toEqual(ofFlags.sort());
});
