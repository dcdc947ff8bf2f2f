/** Stands in for a fencing agent, such as one for IPMI, which reaches a host's power supply outside the network. */

import { type Command, command } from '../lib/command.ts';
import { traceOf } from '../trace.ts';

/** Quorate's own estimate of the time that an agent takes to switch a host off and confirm it. */
const SWITCH_MS = 5_000;
const CONFIRM_MS = 1_000;

export const cutPower: Command = command({
  name: 'quorate-cut-power',
  summary:
    'Stands in for a power fencing agent: switches a host off until `heal: all`, even if it is unreachable. An unused address has no effect',
  usage: 'quorate-cut-power HOST',
  options: {},
  async main(sys, { operands }) {
    if (operands.length !== 1) return sys.usage();
    const [host = ''] = operands;
    const address = sys.net.resolve(host);
    await sys.sleep(SWITCH_MS - CONFIRM_MS);
    traceOf(sys).observe('power-cut-asked', { address });
    await sys.sleep(CONFIRM_MS);
    return 0;
  },
});
