/** The options of `yarn rmadmin -refreshNodes`; `clusters/yarn-ha/node-leaves.yaml` has what they do. */

import { expect, test } from 'vitest';
import {
  parseRefresh,
  RefreshUsageError,
} from '../../../../../plugins/yarn-ha/commands/rm-admin/refresh-nodes.ts';

const refused = (...words: string[]) => {
  try {
    return parseRefresh(words);
  } catch (error) {
    // The usage follows a `RefreshUsageError`.
    return [(error as Error).message, error instanceof RefreshUsageError];
  }
};

test('a graceful refresh needs -client or -server', () => {
  expect(parseRefresh([])).toBeUndefined();
  expect(parseRefresh(['-g', '60', '-client'])).toEqual({ seconds: 60, waits: true });
  expect(parseRefresh(['-graceful', '-server'])).toEqual({ seconds: -1, waits: false });
  expect(parseRefresh(['-client', '-g', '-1'])).toEqual({ seconds: -1, waits: true });
  expect(refused('-g', '60')).toEqual(['', true]);
  expect(refused('-g', 'soon', '-client')).toEqual(['Invalid timeout specified : soon', true]);
  expect(refused('-g', '-2', '-client')).toEqual(['Invalid timeout specified : -2', true]);
  expect(refused('-now')).toEqual(['Unrecognized option: -now', false]);
});
