/** Masking a history must not change what it proves. */

import { expect, test } from 'vitest';
import type { RecordedOperation } from '../../../../core/timeline/workloads/recorded.ts';
import { maskedHistory } from '../../../../features/services/secrets/masked-history.ts';
import { SecretMask } from '../../../../report/redaction/secret-mask.ts';

test('masked values stay distinct, and numbers and names stay intact', () => {
  const secrets = ['Made"Up4711', 'MadeUp4712', '123456', 'append', 'value'];
  const input = { op: 'append', key: 'k1', value: 123456 };
  const output = [secrets[0], secrets[1], { 'Made"Up4711': 1, password: 'Generated42' }];
  const known = new SecretMask(secrets.map((password) => ({ password })));
  const [masked] = maskedHistory([{ input, output } as RecordedOperation], known);
  expect(masked!.input).toEqual(input);
  expect(masked!.output).toEqual(['…#1', '…#2', { '…#1': 1, password: '…#3' }]);
});
