/** Compares what checks have declared as their subjects. */

import type { DaemonExit, RecordedSubject } from '../record.ts';

type Subjects = readonly RecordedSubject[];

/** Whether both ask the same question about the same thing, so that one can contradict the other. */
export function haveSameSubject(
  first: Subjects,
  second: Subjects,
  sharesDerived: boolean,
): boolean {
  const keyOf = ({ kind, name, aspect, hosts, derivedFor }: RecordedSubject) =>
    JSON.stringify([kind, name, aspect, hosts?.toSorted(), sharesDerived || derivedFor]);
  const keys = new Set(first.map(keyOf));
  return second.some((subject) => keys.has(keyOf(subject)));
}

/** Whether both look at a common thing, as `cluster: whole` and a check of one daemon do. */
export function overlap(first: Subjects, second: Subjects): boolean {
  return first.some((subject) =>
    second.some(
      ({ kind, name, hosts }) =>
        kind === subject.kind &&
        name === subject.name &&
        (!hosts || !subject.hosts || isOnAny([subject], hosts)),
    ),
  );
}

export function isOnAny(subjects: Subjects, hosts: readonly string[]): boolean {
  const wanted = new Set(hosts);
  return subjects.some((subject) => subject.hosts?.some((host) => wanted.has(host)));
}

export function isAboutAny(subjects: Subjects, daemons: readonly DaemonExit[]): boolean {
  return overlap(
    subjects,
    daemons.map(({ role, host }) => ({ kind: 'process', name: role, hosts: [host] })),
  );
}
