/** Generated from the rules in this directory by `npm run generate`; do not edit. */

import { cachedAddress } from './commands/cached-address.ts';
import { harmPending } from './commands/harm-pending.ts';
import { harmRefused } from './commands/harm-refused.ts';
import { jobRunning } from './commands/job-running.ts';
import { scriptIncomplete } from './commands/script-incomplete.ts';
import { faultNeverFired } from './faults/fault-never-fired.ts';
import { findingDiverged } from './faults/finding-diverged.ts';
import { healedAtOnce } from './faults/healed-at-once.ts';
import { misplacedOption } from './faults/misplaced-option.ts';
import { nothingTorn } from './faults/nothing-torn.ts';
import { shutdownNeverBegan } from './faults/shutdown-never-began.ts';
import { addedVoter } from './files/added-voter.ts';
import { cannotMatch } from './files/cannot-match.ts';
import { matchesEverything } from './files/matches-everything.ts';
import { missingDollar } from './files/missing-dollar.ts';
import { neverRedundant } from './files/never-redundant.ts';
import { noDaemon } from './files/no-daemon.ts';
import { singleBraces } from './files/single-braces.ts';
import { unusedMatrix } from './files/unused-matrix.ts';
import { unusedParam } from './files/unused-param.ts';
import { unusedWaiver } from './files/unused-waiver.ts';
import { deadServerAnswered } from './histories/dead-server-answered.ts';
import { dirtyRead } from './histories/dirty-read.ts';
import { noWriteAfterFault } from './histories/no-write-after-fault.ts';
import { noWriteDuringFault } from './histories/no-write-during-fault.ts';
import { serverNotBack } from './histories/server-not-back.ts';
import { unexplainedRefusal } from './histories/unexplained-refusal.ts';
import { unreadServer } from './histories/unread-server.ts';
import { writeWithoutServer } from './histories/write-without-server.ts';
import { sharedMemory } from './plugin-code/shared-memory.ts';
import { undeclaredEvent } from './plugin-code/undeclared-event.ts';
import { undeclaredField } from './plugin-code/undeclared-field.ts';
import { unknownOption } from './plugin-code/unknown-option.ts';
import { machineTooSlow } from './real-processes/machine-too-slow.ts';
import { memberTraffic } from './real-processes/member-traffic.ts';
import { realDisk } from './real-processes/real-disk.ts';
import { ignoredProperty } from './releases/ignored-property.ts';
import { knownBug } from './releases/known-bug.ts';
import { notModelled } from './releases/not-modelled.ts';
import { unconfirmedRelease } from './releases/unconfirmed-release.ts';
import { deposedLeader } from './selectors/deposed-leader.ts';
import { randomHosts } from './selectors/random-hosts.ts';
import { restWithoutFault } from './selectors/rest-without-fault.ts';
import { skippedMember } from './selectors/skipped-member.ts';
import { someHosts } from './selectors/some-hosts.ts';
import { goalAlreadyMet } from './vacuous/goal-already-met.ts';
import { heldBeforeFault } from './vacuous/held-before-fault.ts';
import { heldOnlyAtFirst } from './vacuous/held-only-at-first.ts';
import { hiddenFailure } from './vacuous/hidden-failure.ts';
import { misspeltSubject } from './vacuous/misspelt-subject.ts';
import { neverTriggered } from './vacuous/never-triggered.ts';
import { noChecks } from './vacuous/no-checks.ts';
import { nothingToCheck } from './vacuous/nothing-to-check.ts';
import { oneSeed } from './vacuous/one-seed.ts';
import { servingIncomplete } from './vacuous/serving-incomplete.ts';
import { servingUnconfirmed } from './vacuous/serving-unconfirmed.ts';
import { tooSoon } from './vacuous/too-soon.ts';
import { unknownSubject } from './vacuous/unknown-subject.ts';
import { unknownForAWhile } from './vacuous/unknown.ts';
import { briefOutage } from './watch/brief-outage.ts';
import { didNotLast } from './watch/did-not-last.ts';
import { falseLater } from './watch/false-later.ts';
import { notVerified } from './watch/not-verified.ts';
import { resultChanged } from './watch/result-changed.ts';
import { staleAnswer } from './watch/stale-answer.ts';
import { temporaryResult } from './watch/temporary-result.ts';
import { deadClient } from './workloads/dead-client.ts';
import { lossExcused } from './workloads/loss-excused.ts';
import { noOperations } from './workloads/no-operations.ts';
import { oldWork } from './workloads/old-work.ts';
import { onlyReads } from './workloads/only-reads.ts';
import { unknownOperations } from './workloads/unknown-operations.ts';
import { workloadFailed } from './workloads/workload-failed.ts';

export const CORE_RULES = [
  cachedAddress,
  harmPending,
  harmRefused,
  jobRunning,
  scriptIncomplete,
  faultNeverFired,
  findingDiverged,
  healedAtOnce,
  misplacedOption,
  nothingTorn,
  shutdownNeverBegan,
  addedVoter,
  cannotMatch,
  matchesEverything,
  missingDollar,
  neverRedundant,
  noDaemon,
  singleBraces,
  unusedMatrix,
  unusedParam,
  unusedWaiver,
  deadServerAnswered,
  dirtyRead,
  noWriteAfterFault,
  noWriteDuringFault,
  serverNotBack,
  unexplainedRefusal,
  unreadServer,
  writeWithoutServer,
  sharedMemory,
  undeclaredEvent,
  undeclaredField,
  unknownOption,
  machineTooSlow,
  memberTraffic,
  realDisk,
  ignoredProperty,
  knownBug,
  notModelled,
  unconfirmedRelease,
  deposedLeader,
  randomHosts,
  restWithoutFault,
  skippedMember,
  someHosts,
  goalAlreadyMet,
  heldBeforeFault,
  heldOnlyAtFirst,
  hiddenFailure,
  misspeltSubject,
  neverTriggered,
  noChecks,
  nothingToCheck,
  oneSeed,
  servingIncomplete,
  servingUnconfirmed,
  tooSoon,
  unknownSubject,
  unknownForAWhile,
  briefOutage,
  didNotLast,
  falseLater,
  notVerified,
  resultChanged,
  staleAnswer,
  temporaryResult,
  deadClient,
  lossExcused,
  noOperations,
  oldWork,
  onlyReads,
  unknownOperations,
  workloadFailed,
];
