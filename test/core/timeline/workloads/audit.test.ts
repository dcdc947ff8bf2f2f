/** The audit of a history, on three servers of which s1 is down from 10 s to 20 s. The clients stop at 30 s. */

import { expect, test } from 'vitest';
import {
  type AuditedOperation,
  type AuditInput,
  auditHistory,
} from '../../../../core/rules/histories/audit.ts';

type Details = Partial<AuditedOperation>;

const span = (from: number, to: number) => ({ fromUs: from * 1e6, toUs: to * 1e6 });
const FAILED = { outcome: 'failed' } as const;

function write(server: string, second: number, details?: Details): AuditedOperation {
  const times = span(second, second + 0.01);
  return {
    ...times,
    server,
    isWrite: true,
    outcome: 'acknowledged',
    request: '',
    error: '',
    ...details,
  };
}

/** One read of each server: `+` succeeds, `-` is refused, `?` times out, and `.` is not sent. */
function reads(second: number, outcomes: string): AuditedOperation[] {
  const names: Record<string, Details['outcome']> = {
    '+': 'acknowledged',
    '-': 'failed',
    '?': 'unknown',
  };
  const details = { isWrite: false, isFinal: second > 30 };
  return [...outcomes]
    .map((sign, index) => write(`s${index + 1}`, second, { ...details, outcome: names[sign] }))
    .filter(({ outcome }) => outcome);
}

function down(hosts: string[], until = 20) {
  const interval = span(10, until);
  const downtimes = new Map(
    ['s1', 's2', 's3'].map((host) => [host, hosts.includes(host) ? [interval] : []]),
  );
  return { downtimes, faults: [{ ...interval, hosts }] };
}

function audit(operations: AuditedOperation[], changes?: Partial<AuditInput>): string {
  const input = {
    operations,
    ...down(['s1']),
    stoppedUs: 30e6,
    hasPatientFinalReads: true,
    ...changes,
  };
  return auditHistory(input)
    .map(({ kind }) => kind)
    .join();
}

test('only an answer from within a downtime is noted', () => {
  const later = write('s2', 25);

  expect(audit([write('s1', 15), later])).toBe('dead-server-answered');
  expect(audit([write('s1', 15), later], down(['s1', 's2', 's3']))).toBe('write-without-server');
  for (const excuse of [
    span(9, 11),
    span(15, 21),
    span(10.01, 10.02),
    { answeredBy: 's2' },
    FAILED,
  ])
    expect(audit([write('s1', 15, excuse), later])).toBe('');
});

test('a write must follow the heal, if the service can be expected to work', () => {
  const refused = [write('s2', 5), write('s2', 25, FAILED)];

  expect(audit(refused)).toBe('no-write-after-fault');
  expect(audit([write('s2', 15)])).toBe('no-write-after-fault');
  expect(audit(refused, down(['s1'], Infinity))).toBe('no-write-after-fault');

  expect(audit(refused, down(['s1', 's2'], Infinity))).toBe('no-write-during-fault');
  expect(audit(refused, down(['db'], Infinity))).toBe('no-write-during-fault');

  expect(audit([write('s3', 25)], down(['s1', 's2'], Infinity))).toBe('');
  expect(audit(refused, { stoppedUs: undefined })).toBe('');
  expect(audit(refused, { faults: [] })).toBe('');
});

test.each([
  ['+++', '-++', 'server-not-back'],
  ['+..', '-++', 'server-not-back'],
  ['+-- +++ +++', '-++', 'server-not-back'],
  ['+++', '?++', 'unread-server'],
  ['+--', '+--', ''],
  ['+--', '-+-', ''],
  ['+..', '-+-', 'unexplained-refusal'],
  ['.++', '-++', 'unexplained-refusal'],
  ['...', '-++', 'unexplained-refusal'],
  ['?++', '-++', 'unexplained-refusal'],
  ['.+-', '-+-', ''],
  ['-++', '-++', ''],
  ['+-- .+.', '-+-', ''],
  ['-++', '+-+', ''],
])('reads of %s before the fault, and %s at the end, give "%s"', (before, atEnd, finding) => {
  const early = before.split(' ').flatMap((outcomes, second) => reads(second, outcomes));
  expect(audit([...early, ...reads(40, atEnd)])).toBe(finding);
});

test('a refusal during the start does not excuse a server that has answered since', () => {
  const operations = [...reads(5, '-++'), ...reads(25, '+++'), ...reads(40, '-++')];
  expect(audit(operations)).toBe('unexplained-refusal');
});

test('an unhealed fault on another host does not hide a server that has stopped serving', () => {
  const operations = [...reads(5, '+++'), ...reads(40, '-++')];
  expect(audit(operations, down(['db'], Infinity))).toBe('unexplained-refusal');
});

test('a server need not answer if it is down, or has answered shortly before a single attempt', () => {
  expect(audit([...reads(5, '+++'), ...reads(40, '?++')], down(['s1'], Infinity))).toBe('');

  const operations = [...reads(5, '+++'), ...reads(25, '+++'), ...reads(40, '-++')];
  expect(audit(operations, { hasPatientFinalReads: false })).toBe('');
});

test('an answer from before the recovery does not excuse a single failed attempt', () => {
  const operations = [...reads(5, '+++'), ...reads(40, '-++')];
  expect(audit(operations, { hasPatientFinalReads: false })).toBe('server-not-back');
});
