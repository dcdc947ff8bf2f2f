/** The source locations that the call log adds to the events of a failure. */

import { expect, test } from 'vitest';
import type { Failure } from '../../../../core/result/failure.ts';
import type { CauseLink } from '../../../../core/result/failure-facts.ts';
import { withCalls } from '../../../../report/diagnosis/calls/explain.ts';
import type { FailureContext } from '../../../../report/diagnosis/context.ts';
import { stub } from '../../../support/stub.ts';

const LINK = stub<CauseLink>({ host: 'm1', timeMs: 1, sentence: 'assigns work' });
const EMITTED_AT = { file: 'role.ts', line: 10 };
const THROWN_AT = { file: 'role.ts', line: 20 };

test('an event gets the line that emitted it, unless it already has a location', async () => {
  const cluster = { hosts: [{ name: 'm1', index: 1 }] };
  const events = [{ timeUs: 1_000, sequence: 1, source: EMITTED_AT }];
  const causes = [LINK, { ...LINK, place: THROWN_AT }];
  const failure = stub<Failure>({ causes, lastEvents: [], state: [] });
  const context = stub<FailureContext>({
    draft: { kind: 'fault', exit: 1 },
    timelineRun: { scenario: { cluster } },
    explainer: {
      traceIndex: { origins: { find: () => ({}) }, sources: { cluster } },
      linkTo: () => LINK,
    },
    hostRecords: { end: 2_000 },
    coordinator: { inspectHost: () => ({ events, calls: [], prints: [], listeners: [] }) },
    evidence: [],
  });

  const located = await withCalls(failure, context, []);
  expect(located.causes.map(({ place }) => place)).toEqual([EMITTED_AT, THROWN_AT]);
});
