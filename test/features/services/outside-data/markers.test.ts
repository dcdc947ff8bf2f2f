import { expect, test } from 'vitest';
import type { MemberLaunch } from '../../../../features/services/members/started-commands.ts';
import {
  isMarkerOfOtherHost,
  type OutsideFile,
} from '../../../../features/services/outside-data/outside-files.ts';
import { stub } from '../../../support/stub.ts';

const launch = (host: string, command: string) =>
  stub<MemberLaunch>({ host, launch: { command, args: [], cwd: '/project' } });

test.each([
  ['only another host names', 0, [launch('m2', 'touch begun; serve')], true],
  ['both hosts name', 0, [launch('m1', 'test -e begun'), launch('m2', 'touch begun')], false],
  ['no command names', 0, [launch('m2', 'serve')], false],
  ['has content', 1, [launch('m2', 'echo >begun')], false],
])('is a file that %s the marker of another host?', (_, size, launches, isMarker) => {
  const file = stub<OutsideFile>({
    path: '/project/begun',
    status: { size },
    isHarmlessIfUnread: true,
  });

  expect(isMarkerOfOtherHost(file, 'm1', launches)).toBe(isMarker);
});
