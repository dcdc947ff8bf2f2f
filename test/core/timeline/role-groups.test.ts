/** How hosts form the groups of a role, by the cluster file and by what their daemons have published. */

import { expect, test } from 'vitest';
import { findGroups, type GroupedHost } from '../../../core/timeline/view/role-groups.ts';

function groupsOf(...hosts: Partial<GroupedHost>[]): string[] {
  const usual = { planned: 'a', published: undefined, isMember: true };
  const groups = findGroups(hosts.map((host, at) => ({ ...usual, name: `m${at + 1}`, ...host })));
  return groups.map((group) => group.hosts.toSorted().join());
}

test('a published group replaces the one from the cluster file', () => {
  expect(groupsOf({}, { planned: 'b' }, {})).toEqual(['m1,m3', 'm2']);
  expect(groupsOf({}, { planned: 'b' }, { published: { group: 'b' } })).toEqual(['m1', 'm2,m3']);
});

test('hosts are in one group if one lists the other, directly or through a third', () => {
  const alone = { published: { members: [] } };
  expect(groupsOf(alone, alone)).toEqual(['m1', 'm2']);
  expect(groupsOf(alone, {}, { published: { members: ['m1', 'm2'] } })).toEqual(['m1,m2,m3']);
});

test('non-members can lead a group, but do not form one', () => {
  const joining = (group: string) => ({ published: { group }, isMember: false });
  expect(groupsOf({}, joining('a'), joining('b'))).toEqual(['m1,m2']);
});
