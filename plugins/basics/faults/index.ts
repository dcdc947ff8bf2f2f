/** Faults of machines and networks. List a new fault here. */

import type { FaultDefinition } from '../../../core/plugin/index.ts';
import { failCall, holdCall, loseAnswer } from './calls.ts';
import { clock } from './clock.ts';
import { disk } from './disk.ts';
import { delay, loss, partition } from './links.ts';
import { powerOff } from './power-off.ts';
import { reboot } from './reboot.ts';
import { replace } from './replace.ts';
import { kill, pause, restart, stop } from './signals.ts';
import { unresolvable } from './unresolvable.ts';

export const faults: Readonly<Record<string, FaultDefinition>> = {
  kill,
  stop,
  restart,
  pause,
  'power-off': powerOff,
  reboot,
  partition,
  delay,
  loss,
  disk,
  clock,
  replace,
  unresolvable,
  'fail-call': failCall,
  'hold-call': holdCall,
  'lose-answer': loseAnswer,
};
