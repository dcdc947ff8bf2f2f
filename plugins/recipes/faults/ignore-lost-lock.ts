/** Disables fencing of a lock holder's writes, to show that a former holder then overwrites its successor's work. */

import { defineFault, t } from '../../../core/plugin/index.ts';

const HOOK = 'careless';

export const ignoreLostLock = defineFault({
  summary: 'A holder of a lock, or a master, goes on working after it has lost it',
  options: {
    process: t.selector({
      about: 'the `lock-user` or `master-candidate`',
      default: 'holding lock-user',
    }),
    host: t.selector({ about: 'on this host only', optional: true }),
  },
  example: { fault: 'recipes/ignore-lost-lock', process: 'master of master-candidate', for: '15s' },
  draw: () => undefined,
  begin(world, { process, host }) {
    for (const target of world.targets(process, host)) world.hook(target, HOOK, true);
  },
  end(world, { process, host }) {
    for (const target of world.targets(process, host)) world.hook(target, HOOK, false);
  },
});
