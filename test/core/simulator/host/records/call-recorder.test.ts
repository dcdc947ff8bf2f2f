/** How a host records the servers and outcomes of its calls. */

import { expect, test } from 'vitest';
import { CallRecorder } from '../../../../../core/simulator/host/records/call-recorder.ts';
import { joinRecords } from '../../../../../core/trace/calls/read-log.ts';
import { stub } from '../../../../support/stub.ts';

const SERVER = { host: 'alias', address: '10.0.0.2', port: 80 };

const caller = (pid: number) => ({ pid, program: { name: 'App' } });

function recording() {
  const hostAt = (address: string) => (address === SERVER.address ? { name: 'm2' } : undefined);
  const recorder = new CallRecorder(
    stub({ now: 0 }),
    stub({ self: { name: 'm1' }, hostAt, lookUp: () => undefined }),
    2,
  );
  return {
    recorder,
    begin: (pid: number) =>
      recorder.begin(caller(pid), { protocol: 'rpc', method: 'vote', paths: () => [] }),
    calls: () => joinRecords([{ ...recorder.records, host: 'm1' }], 1).calls,
  };
}

test('a process that exits ends only its own calls', () => {
  const { recorder, begin, calls } = recording();
  begin(1);
  begin(2);
  recorder.processEnded(caller(1));
  expect(calls().map(({ outcome }) => outcome)).toEqual(['lost', 'pending']);
});

test('a server is identified by its address, even if its name no longer resolves', () => {
  const { begin, calls } = recording();
  begin(1).sent(SERVER);
  expect(calls()[0]!.to).toEqual({ host: 'm2', port: 80 });
});

test('a call that ended without a server does not get one from a later connection', () => {
  const { begin, calls } = recording();
  const attempt = begin(1);
  attempt.end('timed-out');
  attempt.sent(SERVER);
  expect(calls()[0]!.to).toEqual({ host: '' });
});
