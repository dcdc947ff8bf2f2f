/** The reports of a real host's agent. */

import { once } from 'node:events';
import { PassThrough } from 'node:stream';
import { expect, test } from 'vitest';
import { onWholeLines } from '../../../../features/apache/hosts/agent-link.ts';

test('a report that the end of its agent cuts short is dropped', async () => {
  const output = new PassThrough();
  const lines: string[] = [];
  onWholeLines(output, (line) => lines.push(line));
  output.write('{"done":1}\n{"do');
  output.end('ne":2}\n{"done');
  await once(output, 'end');
  expect(lines).toEqual(['{"done":1}', '{"done":2}']);
});
