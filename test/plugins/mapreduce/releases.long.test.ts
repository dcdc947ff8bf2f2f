/** MapReduce in other releases of Hadoop. */

import { expect, test } from 'vitest';
import { BROKEN_TEST_DRIVER } from '../../../plugins/mapreduce/releases.ts';
import { play } from '../../support/play.ts';

test.each([
  ['3.5.0', '*-jobclient-*-tests.jar sleep', true],
  ['3.5.0', '*-examples-*.jar pi', false],
  ['3.4.3', '*-jobclient-*-tests.jar sleep', false],
])(
  'with Hadoop %s, %s gets a note that the real jar fails: %s',
  async (hadoop, program, isNoted) => {
    const { result } = await play({
      cluster: { extends: 'quorate/yarn-ha-tuned', software: { hadoop } },
      start: 'configured',
      timeline: [
        { host: 'c1', run: `hadoop jar $HADOOP_HOME/share/hadoop/mapreduce/${program}`, exit: 2 },
      ],
    });
    expect(result.failure).toBeUndefined();
    expect(JSON.stringify(result).includes(BROKEN_TEST_DRIVER)).toBe(isNoted);
  },
);
