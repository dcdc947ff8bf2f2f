/** A finding is saved in another directory than its scenario, so its paths must change. */

import { expect, test } from 'vitest';
import { toSourceNode } from '../../../core/scenario/load/plain.ts';
import { copyScenarioSection } from '../../../features/explore/copy-scenario.ts';

const AT = { file: '/project/a.yaml', line: 1, column: 1, length: 1 };

test('the paths of a cluster are valid from the directory of the findings', () => {
  const clusterIn = (directory: string) => ({
    extends: `${directory}/base.yaml`,
    plugins: ['node', `${directory}/own.ts`],
    programs: {
      App: { script: `${directory}/app.js`, workload: { model: `${directory}/model.ts` } },
      Db: { command: './db', workload: { model: 'register' } },
    },
  });
  const node = toSourceNode(clusterIn('.'), AT);
  expect(copyScenarioSection('/project/findings', node, 'cluster')).toEqual(clusterIn('..'));
});
