/** Web ports refuse cross-site requests, however a request is split into packets. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { WebGuard } from '../../../../features/live/gateway/web-guard.ts';

const guard = () => new WebGuard((name) => name === 'm1');
const request = (headers: string) => Buffer.from(`PUT /a HTTP/1.1\r\n${headers}\r\n\r\nbody`);

test.each([
  ['Host: 127.0.0.1:9871', true],
  ['host: LOCALHOST:2222\r\nOrigin: http://127.0.0.1:9872', true],
  ['Host: m1:9870', true],
  ['Host: host.docker.internal:9871', true],
  ['Host: site.example:9871', false],
  ['Host: localhost.site.example', false],
  ['Host: localhost\r\nHost: site.example', false],
  ['Host: localhost\r\nOrigin: https://site.example', false],
  ['Host: localhost\r\nOrigin: http://192.0.2.1', false],
  ['Host: localhost\r\nOrigin: null', false],
])('%j is admitted: %s', async (headers, isAdmitted) => {
  const bytes = request(headers);
  const holds = (cut: number) => {
    const checker = guard();
    const first = checker.filterRequest(bytes.subarray(0, cut));
    const second = first && checker.filterRequest(bytes.subarray(cut));
    if (isAdmitted) expect(Buffer.concat([first!, second!])).toEqual(bytes);
    else expect([first?.length ?? 0, second]).toEqual([0, undefined]);
  };
  await fc.assert(fc.property(fc.integer({ min: 1, max: bytes.length - 1 }), holds), { seed: 1 });
});

test('each request of a connection is checked, but no body', () => {
  const checker = guard();
  const foreign = request('Host: site.example');
  checker.filterRequest(request('Host: localhost'));
  checker.onResponse(Buffer.from('HTTP/1.1 100 Continue\r\n\r\n'));
  expect(checker.filterRequest(foreign)).toEqual(foreign);
  checker.onResponse(Buffer.from('HTTP/1.1 201 Created\r\n\r\n'));
  expect(checker.filterRequest(foreign)).toBeUndefined();
});
