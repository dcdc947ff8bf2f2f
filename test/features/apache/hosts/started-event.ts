/** The event with which the agent of a real host reports a new daemon. */

import type { HostEvent } from '../../../../features/apache/agent/protocol.ts';

export function startedEvent(pid: number, program: string): HostEvent {
  const data = { program, role: true, jvm: true, ppid: 1, argv: [program], terminal: '' };
  return { kind: 'process/started', pid, data };
}
