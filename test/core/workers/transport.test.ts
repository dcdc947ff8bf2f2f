/** What a host thread decodes is what the coordinator encoded, and the other way round. */

import { expect, test } from 'vitest';
import type { LaneMessage } from '../../../core/simulator/kernel/message.ts';
import { TransportDecoder, TransportEncoder } from '../../../core/workers/transport.ts';

const CAUSES = [
  undefined,
  { lane: 0, sequence: 0 },
  { lane: 2, sequence: 9, reason: { lane: 200, sequence: 4 } },
];
const MESSAGES: LaneMessage[] = CAUSES.map((cause, sequence) => ({
  to: 300,
  time: 2 ** 40,
  source: 1,
  sequence,
  cause,
  body: { data: new Uint8Array(5_000).fill(sequence) },
}));

test('requests and queries stay intact while later ones are encoded', () => {
  const [encoder, decoder] = [new TransportEncoder(), new TransportDecoder()];
  const query = { lane: 3, question: { data: ['state'] } };
  const requests = [
    { lane: 1, end: 5, inbox: MESSAGES },
    { lane: 2, end: 7, inbox: [] },
  ];
  const sent = [encoder.query(query), encoder.requests(requests), encoder.query(query)];
  expect(sent.map((bytes) => decoder.request(bytes))).toEqual([query, requests, query]);
});

test('results keep their causes, and that a lane has no next event', () => {
  const results = [
    { lane: 1, next: 8, fired: 300, outbox: MESSAGES, trace: Uint8Array.of(1, 2), detail: '' },
    {
      lane: 2,
      next: Number.POSITIVE_INFINITY,
      fired: 0,
      outbox: [],
      trace: Uint8Array.of(),
      detail: 'stack',
    },
  ];
  expect(new TransportDecoder().results(new TransportEncoder().results(results))).toEqual(results);
});
