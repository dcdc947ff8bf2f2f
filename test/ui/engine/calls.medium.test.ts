/** The arguments and results that the engine hands to the page. */

import { expect, test } from 'vitest';
import { SecretMask } from '../../../report/redaction/secret-mask.ts';
import { maskCalls, NO_CALLS } from '../../../ui/engine/calls.ts';
import { openEngine } from '../../../ui/engine/engine.ts';
import { call } from '../page/calls/draw.ts';

const SCENARIO = `
name: a failure with calls
cluster: quorate/hdfs-ha-tuned
timeline:
  - { host: m1, run: "echo password=Zq81-secret; hdfs dfs -mkdir /Zq81-secret" }
  - { fault: kill, process: NameNode, host: m1 }
  - { host: m1, run: hdfs haadmin -getServiceState nn1 }
`;

test('the page gets epochs and zxids but no secret, and the result gets no values', async () => {
  const engine = openEngine();
  await engine.open({ 's.yaml': SCENARIO });
  const { run, result } = await engine.run({ scenario: 0 });
  const { calls } = (await engine.calls(run)).log;
  const last = (name: string) => calls.findLast(({ method }) => method === name);
  expect(last('newEpoch')).toMatchObject({ args: [{ name: 'epoch' }] });
  expect(last('getJournalState')).toMatchObject({ result: [{ name: 'lastPromisedEpoch' }] });
  expect(calls.find(({ method }) => method === 'create')).toMatchObject({
    result: [{ name: 'zxid' }],
  });
  expect(last('exists')).toMatchObject({ result: [] });
  expect(last('mkdirs')!.paths).toEqual(['/…']);
  expect(result.failure!.calls![0]).not.toHaveProperty('args');
});

test("a value that contains one of the input's secrets is masked", () => {
  const values = [
    { name: 'state', text: 'got4711' },
    { name: '', text: '12' },
  ];
  const log = { ...NO_CALLS, calls: [call('put', 0, { args: values, result: values })] };
  const masked = [{ text: '…' }, { text: '12' }];
  expect(maskCalls(log, SecretMask.of([['4711', '4711']])).calls).toMatchObject([
    { args: masked, result: masked },
  ]);
});
