/** Links in the responses of daemons are rewritten to local ports, and all other bytes are unchanged. */

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { HostPlan } from '../../../../core/plugin/cluster-plan.ts';
import {
  createAuthorityMapper,
  LinkRewriter,
} from '../../../../features/live/gateway/web-links.ts';

const HOSTS: readonly HostPlan[] = [
  { name: 'm1', address: '192.168.0.2', index: 1, conf: {}, roles: [] },
  { name: 'm2.example.org', address: '192.168.0.3', index: 2, conf: {}, roles: [] },
];
const ENDPOINTS = [
  { host: 'm1', port: 8088, address: '127.0.0.1:40001' },
  { host: 'm2.example.org', port: 8088, address: '127.0.0.1:9870' },
  { host: 'm2.example.org', port: 9864, address: '127.0.0.1:40003' },
  { host: 'm2.example.org', port: 80, address: '127.0.0.1:40004' },
];

const links = () => new LinkRewriter(createAuthorityMapper('m1', ENDPOINTS, HOSTS));

/** What a client receives for requests and answers in turn. `cuts` split the answers. */
function received(turns: readonly (readonly string[])[], cuts: readonly number[] = []): string {
  const connection = links();
  const parts: Uint8Array[] = [];
  for (const [request = '', answer = ''] of turns) {
    connection.onRequest(Buffer.from(request));
    const ends = [...new Set(cuts.map((cut) => cut % answer.length))].sort((a, b) => a - b);
    for (const [at, end] of [...ends, answer.length].entries()) {
      parts.push(
        connection.rewriteResponse(Buffer.from(answer.slice(ends[at - 1] ?? 0, end), 'latin1')),
      );
    }
  }
  return Buffer.concat([...parts, connection.rest()]).toString('latin1');
}

const redirect = (header: string) => `HTTP/1.1 307 Temporary Redirect\r\n${header}\r\n\r\nbody`;
const json = (header: string, body: string) =>
  `HTTP/1.1 200 OK\r\nContent-Type: application/json\r\n${header}\r\n\r\n${body}`;

describe('a header', () => {
  test.each([
    ['Location: http://m1:8088/cluster?a=b', 'Location: http://127.0.0.1:40001/cluster?a=b'],
    ['location:http://M2:9864/webhdfs/v1/x', 'location:http://127.0.0.1:40003/webhdfs/v1/x'],
    ['Location: http://192.168.0.3:9864', 'Location: http://127.0.0.1:40003'],
    ['Location: http://m2/', 'Location: http://127.0.0.1:40004/'],
    ['Location: http://localhost:8088/', 'Location: http://127.0.0.1:40001/'],
    ['Refresh: 3;url=http://m1:8088/x', 'Refresh: 3;url=http://127.0.0.1:40001/x'],
  ])('%s becomes %s', (header, corrected) => {
    expect(received([['GET / HTTP/1.1', redirect(header)]])).toBe(redirect(corrected));
  });

  test.each([
    'Location: http://m1:1234/', // no port of this machine leads there
    'Location: http://m9:8088/',
    'Location: http://127.0.0.1:9870/', // already a port of this machine
    'Location: /login?back=http://m1:8088/',
    'Location: hdfs://m1:8088/x',
    'X-Location: http://m1:8088/',
  ])('%s is unchanged', (header) => {
    expect(received([['GET / HTTP/1.1', redirect(header)]])).toBe(redirect(header));
  });
});

describe('a body', () => {
  const link = '{"Location":"http://m2:9864/webhdfs/v1/x?op=OPEN"}';
  const local = '{"Location":"http://127.0.0.1:40003/webhdfs/v1/x?op=OPEN"}';
  const chunked = (text: string) => `${text.length.toString(16)}\r\n${text}\r\n0\r\n\r\n`;
  const GET = 'GET /webhdfs/v1/x?op=OPEN&noredirect=true HTTP/1.1\r\n\r\n';

  test.each([
    [json(`Content-Length: ${link.length}`, link), json(`Content-Length: ${local.length}`, local)],
    [
      json('Transfer-Encoding: chunked', chunked(link)),
      json('Transfer-Encoding: chunked', chunked(local)),
    ],
  ])('%j is a link', (answer, corrected) => {
    expect(received([[GET, answer]])).toBe(corrected);
    // In two writes.
    expect(received([[GET, answer]], [answer.indexOf('\r\n\r\n') + 4])).toBe(corrected);
  });

  test('of a file is never changed', () => {
    const file = `${redirect('Location: http://m1:8088/')}${link}`;
    const answer = `HTTP/1.1 200 OK\r\nContent-Type: application/octet-stream\r\n\r\n${file}`;
    expect(received([[GET, answer]], [answer.indexOf(file)])).toBe(answer);
  });
});

test('a response without a body is not buffered, and the next one is rewritten too', () => {
  const connection = links();
  const head = json('Content-Length: 20', '');
  connection.onRequest(Buffer.from('HEAD /jmx HTTP/1.1\r\n\r\n'));
  expect(`${connection.rewriteResponse(Buffer.from(head))}`).toBe(head);
  connection.onRequest(Buffer.from('PUT /x HTTP/1.1\r\n\r\n'));
  const interim = 'HTTP/1.1 100 Continue\r\n\r\n';
  expect(`${connection.rewriteResponse(Buffer.from(interim))}`).toBe(interim);
  connection.onRequest(Buffer.from('the upload'));
  const answer = connection.rewriteResponse(Buffer.from(redirect('Location: http://m1:8088/')));
  expect(`${answer}`).toBe(redirect('Location: http://127.0.0.1:40001/'));
});

test('bytes without links arrive unchanged, however they are chunked', async () => {
  const heads = fc.constantFrom(
    '',
    'HTTP/1.1 200 OK\r\n\r\n',
    json('', ''),
    json('', '{"Location":'),
  );
  const bodies = fc.string({ unit: 'binary-ascii' });
  const turns = fc.array(fc.tuple(fc.constant('GET / HTTP/1.1'), fc.tuple(heads, bodies)));
  await fc.assert(
    fc.property(turns, fc.array(fc.nat()), (all, cuts) => {
      const exchange = all.map(([request, answer]) => [request, answer.join('')]);
      expect(received(exchange, cuts)).toBe(exchange.map(([, answer]) => answer).join(''));
    }),
    { numRuns: 200 },
  );
});
