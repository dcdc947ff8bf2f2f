/** Compares bc, jq, date, find and gzip with this machine's programs. */

import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { compareScripts, drawScripts } from '../../../../tools/differential/compare.ts';
import grammar from '../../../../tools/differential/grammars/tools.ts';

const JUDGES = 'bc --version && jq --version && gzip --version && date --version && find --version';
const hasJudges =
  spawnSync('bash', ['-c', `${JUDGES} && ls /usr/share/zoneinfo/Asia`]).status === 0;

test.runIf(hasJudges)(
  'generated scripts give the same result as in bash, or are refused',
  async () => {
    const comparisons = await compareScripts(drawScripts(grammar, 1, 100));

    expect(comparisons.filter(({ verdict }) => verdict === 'different')).toEqual([]);
    expect(comparisons.filter(({ verdict }) => verdict === 'same').length).toBeGreaterThan(80);
  },
);
