/**
 * The sessions of the guide are typed at its cluster, and their screens compared. In Chinese it has the
 * same sessions.
 */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { play } from '../../features/test-api/index.ts';

const PAGE = 'docs/course/zookeeper-in-hadoop';

function blocksOf(page: string): string[] {
  const text = readFileSync(page, 'utf8');
  return [...text.matchAll(/^```(?:console|sh)\n([\s\S]*?)^```$/gm)].map(([, body = '']) => body);
}

test('the output in zookeeper-in-hadoop.md matches a real run', async () => {
  const blocks = blocksOf(`${PAGE}.md`);
  const sessions = blocks.filter((block) => block.startsWith('root@'));
  expect(sessions.length).toBeGreaterThan(5);
  const cluster = blocks[0]!.trim().replace(/^npx quorate shell /, './');
  const run = await play({ cluster, timeline: sessions.map((transcript) => ({ transcript })) });
  run.expectPassed();
});

test('it has the same sessions in Chinese', () => {
  expect(blocksOf(`${PAGE}.zh.md`)).toEqual(blocksOf(`${PAGE}.md`));
});
