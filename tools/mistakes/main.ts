/** `npm run tool -- mistakes SEED COUNT` prints each screen that misses its planted mistake, and then the score. */

import { groupBy } from '../../core/base/util/lists.ts';
import { type JudgedMistake, judgedMistakes } from './sample.ts';

const [seed = Number.NaN, count = Number.NaN] = process.argv.slice(2).map(Number);
if (!Number.isInteger(seed) || !(count > 0))
  throw new Error('Usage: npm run tool -- mistakes SEED COUNT');

const judged: Pick<JudgedMistake, 'kind' | 'verdict'>[] = [];
for await (const { kind, file, description, verdict, run } of judgedMistakes(seed)) {
  if (verdict !== 'named')
    print(
      `${verdict}: ${kind} in ${file}: ${description}\n${run.report().replace(/^.*?(?= FAIL)/s, '')}`,
    );
  if (judged.push({ kind, verdict }) === count) break;
}

for (const alike of groupBy(judged, ({ kind }) => kind)) print(score(alike[0]!.kind, alike));
print(score('all', judged));

function score(label: string, mistakes: typeof judged): string {
  const named = mistakes.filter(({ verdict }) => verdict === 'named');
  return `${label}: ${named.length} of ${mistakes.length}`;
}

function print(text: string): void {
  process.stdout.write(`${text}\n`);
}
