/** A publication that repeats the last one is skipped. These are the repeats that must not be. */

import { expect, test } from 'vitest';
import { PUBLISHED_KIND } from '../../../../core/simulator/host/published.ts';
import type { System } from '../../../../core/simulator/host/system.ts';
import { simulate } from '../../../support/simulate.ts';

/** The members that the timeline hears of, while `main` runs on m1. */
async function membersPublishedBy(main: (sys: System) => void): Promise<unknown[]> {
  const startup = { minMs: 1, maxMs: 1 };
  let heard: unknown[] = [];
  const { failure } = await simulate({
    hosts: ['m1', 'm2', 'm3'],
    programs: [{ name: 'daemon', kind: 'role', jvm: false, startup, main }],
    image: () => ({ '/etc/hosts': '192.168.0.3 peer\n' }),
    async script(stage) {
      stage.start('m1', 'daemon');
      await stage.sleep(100);
      heard = stage.events(PUBLISHED_KIND).map(({ data }) => Object(data.published).members);
    },
  });
  expect(failure).toBeUndefined();
  return heard;
}

test('a name is republished once it resolves to a different host', async () => {
  const heard = await membersPublishedBy((sys) => {
    sys.publish({ members: ['peer'] });
    sys.publish({ members: ['peer'] });
    sys.disk.write('/etc/hosts', '192.168.0.4 peer\n');
    sys.publish({ members: ['peer'] });
  });
  expect(heard).toEqual([['m2'], ['m3']]);
});

test('an object is republished once the program has changed it', async () => {
  const heard = await membersPublishedBy((sys) => {
    const values = { members: ['peer'] };
    sys.publish(values);
    values.members.push('m3');
    sys.publish(values);
  });
  expect(heard).toEqual([['m2'], ['m2', 'm3']]);
});

test('publishing undefined withdraws the earlier value', async () => {
  const heard = await membersPublishedBy((sys) => {
    sys.publish({ members: ['peer'] });
    sys.publish({ id: 1 });
    sys.publish({ id: 1, members: undefined });
  });
  expect(heard).toEqual([['m2'], ['m2'], undefined]);
});
