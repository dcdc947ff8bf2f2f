/** Concurrent calls of one client to the master. */

import { expect, test, vi } from 'vitest';
import { ioError } from '../../../core/stdlib/java/index.ts';
import { MasterCalls } from '../../../plugins/hbase/client/master-calls.ts';

test('a call keeps the master that answered it, after a concurrent call has failed', async () => {
  const isMasterRunning = vi.fn(async () => true);
  const master = { isMasterRunning };
  const activeMaster = vi.fn(async (): Promise<string | undefined> => 'm1,16000,1');
  const calls = new MasterCalls(
    {} as never,
    { master: () => master } as never,
    { activeMaster } as never,
    { call: (attempt: () => unknown) => attempt() } as never,
  );
  const chosenMaster = () => calls.call(async (remote) => remote);
  await chosenMaster();

  let answer = (_isRunning: boolean): void => {};
  const lateAnswer = new Promise<boolean>((resolve) => {
    answer = resolve;
  });
  isMasterRunning.mockReturnValueOnce(lateAnswer).mockRejectedValue(ioError('timed out'));
  activeMaster.mockResolvedValueOnce(undefined);
  const slowCall = chosenMaster();
  await expect(chosenMaster()).rejects.toThrow("Can't get master address");
  answer(true);
  expect(await slowCall).toBe(master);
});
