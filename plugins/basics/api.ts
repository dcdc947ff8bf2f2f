/** The checks and faults that every cluster has, and their parts that plugins share. `linux` declares them as its own. */

export { candidates, decisiveResults, hostsWithRole, overHosts } from './checks/hosts.ts';
export { expectations } from './checks/index.ts';
export { absenceConflict, CONTAINS_OPTION, textMatcher } from './checks/subject.ts';
export { faults } from './faults/index.ts';
export { timeWithoutLeader } from './leaders.ts';
export { isMajority, serversInReach } from './peers.ts';
export {
  damageOf,
  describeFlaw,
  indispensableMember,
  lastWorker,
  redundantUnless,
} from './redundant.ts';
export { BASICS_RULES } from './rules/index.ts';
export { CAN_WRITE, cannotWrite, daemonsInReach, isDaemonInReach, mayNotWrite } from './serving.ts';
export type { FurtherAnswerOf } from './system-views.ts';
