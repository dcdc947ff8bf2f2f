import { expect, test } from 'vitest';
import { isSettled, NO_CORRECTIONS } from '../../../features/import/corrections.ts';

const why = 'The state store in LevelDB is not modelled. One in HDFS is used instead.';

test.each([
  ['the current wording', why, true],
  [
    'a former wording',
    'The state store in LevelDB is not modelled. One in HDFS stands in for it.',
    true,
  ],
  [
    'a former wording of other facts',
    'The state store in LevelDB is not modelled. One in memory stands in for it.',
    false,
  ],
])('an entry of `settled` in %s matches only the same assumption', (_, entry, matches) => {
  expect(isSettled({ why }, { ...NO_CORRECTIONS, settled: [entry] })).toBe(matches);
});

test('an entry of `settled` still matches an assumption that was reworded twice', () => {
  const settled = ['No file names the first master of HBase. It is put on `m1`.'];
  const why = 'The files do not identify the first HBase master. It is placed on `m1`.';
  expect(isSettled({ why }, { ...NO_CORRECTIONS, settled })).toBe(true);
});
