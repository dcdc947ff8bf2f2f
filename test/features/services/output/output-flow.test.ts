/** When a process that prints a lot may go on. */

import { expect, test, vi } from 'vitest';
import { OutputFlow } from '../../../../features/services/output/output-flow.ts';

/** A flow whose simulation never handles a line. Each batch has 3 % of the limit. */
function stalledFlow(intervalUs: number) {
  let batches = 0;
  const output = { hasAborted: false, shareOfLimit: () => batches * 0.03 };
  const pace = { afterInputs: vi.fn(), holdFor: vi.fn() };
  const sendReceipt = vi.fn();
  const flow = new OutputFlow(0, output, pace, sendReceipt);
  const print = (count: number) => {
    for (let left = count; left > 0; left--) flow.onReceiptRequest(++batches * intervalUs);
  };
  return { pace, sendReceipt, print };
}

test('a flood is read without the simulation, and back-pressure returns after it', async () => {
  const { pace, sendReceipt, print } = stalledFlow(1_000);
  print(4);
  expect(sendReceipt).not.toHaveBeenCalled();
  const reading = pace.holdFor.mock.lastCall?.[0]();
  print(10);
  expect(sendReceipt).toHaveBeenCalledTimes(14);
  await reading;
  for (const [onHandled] of pace.afterInputs.mock.calls) onHandled();
  print(1);
  expect(sendReceipt).toHaveBeenCalledTimes(14);
});

test('output within the rate of the limit never pauses the simulation', () => {
  const { pace, print } = stalledFlow(2_000_000);
  print(30);
  expect(pace.holdFor).not.toHaveBeenCalled();
});
