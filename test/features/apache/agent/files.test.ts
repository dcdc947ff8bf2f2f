/** How the image of a host is installed for a real run. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { installFiles } from '../../../../features/apache/agent/files.ts';
import { NO_POSIX } from '../../../support/system.ts';
import { project } from '../../assess/project.ts';

test.skipIf(NO_POSIX)('a linked folder inside a linked folder keeps its files', () => {
  const { folder } = project({});
  installFiles({
    [`${folder}/hadoop/etc/core-site.xml`]: 'keys',
    [`${folder}/opt`]: { sameAs: `${folder}/hadoop` },
    [`${folder}/opt/etc`]: { sameAs: `${folder}/hadoop/etc` },
  });
  expect(readFileSync(`${folder}/opt/etc/core-site.xml`, 'utf8')).toBe('keys');
});
