/** `rm` without the permission for all of a tree. The expected outputs are those of coreutils 9.1. */

import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';

const TREE = 'cd $(mktemp -d); mkdir -p a/b; touch a/f a/b/g; chown -R ann .';

const CASES = [
  ['chmod 555 .', '-rf a', "'a': Permission denied", 'a'],
  ['chmod 555 .', 'a', "'a': Is a directory", 'a a/b a/b/g a/f'],
  ['chown root a/b', '-rf a', "'a/b/g': Permission denied", 'a a/b a/b/g'],
  ['chmod 300 a/b', '-rf a', "'a/b': Permission denied", 'a a/b a/b/g'],
  ['chown root . a; chmod 1777 . a', '-rf a', "'a': Operation not permitted", 'a'],
  ['ln -s a l; chmod 555 .', 'l', "'l': Permission denied", 'a a/b a/b/g a/f'],
];

test('`rm` removes what it may, and gives the reason for the rest', async () => {
  const steps = CASES.map(([setup, args, error, left]) => ({
    host: 'm1',
    run: `${TREE}; ${setup}; runuser -u ann -- rm ${args} 2>&1; echo $? $(find a | sort)`,
    expect: `rm: cannot remove ${error}\n1 ${left}`,
  }));
  const timeline = [{ host: 'm1', run: 'useradd ann' }, ...steps];
  const run = await play({ cluster: { hosts: ['m1'] }, timeline }, { executor: 'inline' });
  run.expectPassed();
});

test('removing a link from a sticky directory gets a note, since links have no owner', async () => {
  const run = 'useradd ann; ln -s nowhere /tmp/link; runuser -u ann -- rm /tmp/link';
  const scenario = { cluster: { hosts: ['m1'] }, timeline: [{ host: 'm1', run }] };
  const { result } = await play(scenario, { executor: 'inline', strict: false });
  expect(result.vacuous.map(({ why }) => why).join()).toContain('the owner of a symbolic link');
});
