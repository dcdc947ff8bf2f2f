/** Sends a message from a host to the lane that talks to the real processes. */

import type { PlainValue } from '../../kernel/codec.ts';
import type { Host } from '../host.ts';

export function sendOutside({ lane, options }: Host, body: PlainValue): void {
  lane.send(options.standIns!.outsideLane, lane.now + lane.lookahead, body);
}
