/** The ports on which a host has listened. They are stored as trace annotations, and not hashed. */

import type { Lane } from '../../kernel/lane.ts';
import type { Annotation } from '../../kernel/trace.ts';

export const OPENED_PORT_TAG = 'opened-port';

export function annotateOpenedPort(lane: Lane, port: number): void {
  lane.annotateOnce(`${OPENED_PORT_TAG} ${port}`, [OPENED_PORT_TAG, String(port)]);
}

export function readOpenedPorts(annotations: readonly Annotation[]): number[] {
  return annotations.flatMap(({ words }) => (words[0] === OPENED_PORT_TAG ? Number(words[1]) : []));
}
