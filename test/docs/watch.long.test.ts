/** Each example of the page about the watch gets the outcome that its comment states. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { quorate } from '../support/cli.ts';

const page = readFileSync('docs/reference/watch.md', 'utf8');
const [first, ...timelines] = [...page.matchAll(/```yaml\n(.*?)```/gs)].map(([, text]) => text!);
const header = first!.slice(0, first!.indexOf('  - '));
const folder = mkdtempSync(join(tmpdir(), 'quorate-watch-'));

afterAll(() => rmSync(folder, { recursive: true }));

test.each([first!, ...timelines.map((timeline) => header + timeline)])(
  '`-v` confirms example %# of the watch',
  async (text) => {
    writeFileSync(join(folder, 's.yaml'), text);
    const { code, stdout } = await quorate(
      ['run', 's.yaml', '-v', '--strict', '--executor', 'inline'],
      {},
      folder,
    );
    const stated = text
      .split('\n')
      .flatMap((line, at) =>
        line.includes(' # ') ? `${line.split(' # ')[1]} s.yaml:${at + 1}` : [],
      );
    expect(stated).not.toEqual([]);
    for (const outcome of stated) expect(stdout.replace(/\s+/g, ' ')).toContain(outcome);
    expect(code).toBe(text.includes('did not last') ? 1 : 0);
  },
);
