/** All the times on which the rules of the watch depend. */

import { SECOND } from '../../simulator/kernel/time.ts';

export const SHORT_WATCH_US = 30 * SECOND;
/** Longer than the slowest usual reaction to a fault: a master that gives up a silent worker. */
export const LONG_WATCH_US = 16 * 60 * SECOND;
/** Hosts report one change to different checks within this time, and a step that need not wait takes less. */
export const INSTANT_US = 10_000;
/** A replay that leaves out a step has other message delays, so a timer may fire one tick later. */
export const REPLAY_JITTER_US = 2 * SECOND;
/** A daemon that gets a signal stops serving up to this long before it exits. A slower one only costs a replay. */
export const SHUTDOWN_US = 1 * SECOND;
/** A command or two take less, even if each starts a JVM. */
export const INCIDENTAL_WAIT_US = 3 * SECOND;
