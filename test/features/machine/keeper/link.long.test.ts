/** The channel between a run and its keeper. */

import { test } from 'vitest';
import { KeeperLink } from '../../../../features/machine/keeper/link.ts';
import type { Launch } from '../../../../features/machine/keeper/protocol.ts';
import { stub } from '../../../support/stub.ts';

test('it closes in the middle of a long message', async () => {
  await new Promise((resolve) => {
    let events = 0;
    const keeper = new KeeperLink(() => ++events === 3 && resolve(keeper.close()));
    const { directory } = keeper;
    const launch = stub<Launch>({ command: 'cat /dev/zero', args: [], files: {}, directory });
    for (const id of [0, 1, 2, 3]) void keeper.request({ kind: 'start', id, launch });
  });
});
