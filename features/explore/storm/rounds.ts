/**
 * Draws the rounds against a user's own service: failovers and blackouts, whose faults belong together and need no
 * exact point. They are derived from roles and states, and know no protocol.
 */

import type { RandomStream } from '../../../core/simulator/kernel/random.ts';
import type { OwnRole, OwnService, ScenarioUnderTest } from '../subject.ts';
import { ODDS } from './odds.ts';
import { CRASHES, type Pattern, Round } from './round.ts';
import { RESTART_DAEMONS_ACTION, type StormAction } from './storm.ts';
import type { PreferredTarget } from './storm-random.ts';

/** A leader is replaced without knowing it, and clients come back to it. */
function deposedLeader(round: Round): void {
  const { leader, successor, followers, all, random } = round;
  const odds = ODDS.round.deposedLeader;

  const stepClockBack = (target: PreferredTarget) => {
    const behind = random.pick([`${round.drawMs(4, 12)}ms`, '1h']);
    round.inject('clock', target, (dice) => ({ host: dice.host(), behind }));
  };

  const clock = random.pick(odds.clock);
  round.lose(leader, ODDS.round.silentLoss);
  if (clock === 'back') stepClockBack(leader);
  if (clock === 'any') round.inject('clock', random.pick([leader, followers]));
  round.untilElected();
  round.untilAnswers(3, 10);

  // By now no selector reliably identifies the former leader, so set back the clocks of all members.
  if (clock === 'back later') stepClockBack(all);
  if (odds.hidesSuccessor(random)) round.hideFromClients(successor);
  round.wait(1.5, 2.5);
}

/**
 * Each new leader fails before its writes have replicated, and former leaders return with writes that only they have.
 */
function shortReigns(round: Round): void {
  const { leader, successor, followers, all, random } = round;
  const odds = ODDS.round.shortReigns;
  round.lose(leader);

  for (let reigns = random.pick(odds.reignCount); reigns > 0; reigns--) {
    round.untilElected();
    if (odds.waitsBriefly(random)) round.wait(0.002, 0.05);
    else if (odds.waitsForAnswer(random)) round.untilAnswers(1);
    const restarted = { nobody: undefined, followers, all }[random.pick(odds.restarted)];
    if (restarted) round.lose(restarted, CRASHES);
    round.heal();
    if (restarted !== all) round.lose(successor);
  }

  round.untilElected();
  round.untilAnswers(1, 3);
}

/** An election is slow, so that its steps overlap with each other and with clients. */
function slowElection(round: Round): void {
  const { leader, follower, all, random } = round;
  const odds = ODDS.round.slowElection;
  if (odds.crashesAll(random)) {
    round.lose(all, CRASHES);
    round.heal();
    if (odds.silencesOneAfterCrash(random))
      round.lose({ ...all, count: 'any' }, ODDS.round.silentLoss);
  } else round.lose(leader);
  if (odds.slowsLinksInsteadOfDisk(random)) round.slowLinks(all);
  else round.slowDisk(random.pick([all, follower]));
  round.untilElected();
  round.untilAnswers(2, 5);
}

/** Right after an answer, all daemons lose what they have not synced. */
function blackout(round: Round): void {
  const { followers, all, random } = round;
  if (ODDS.round.blackout.slowsDisk(random)) round.slowDisk(random.pick([all, followers]));
  round.untilAnswers(1, 8);
  round.lose(all, ['power-off']);
  round.heal();
  round.untilAnswers(4, 10);
}

/** The followers lose what they have not synced, and elect a leader before the former one returns with its data. */
function followersBlackout(round: Round): void {
  const { leader, followers, random } = round;
  if (ODDS.round.blackout.slowsDisk(random)) round.slowDisk(followers);
  round.untilAnswers(1, 8);
  round.lose(leader, ['cut-off']);
  round.reboot(followers);
  round.untilElected();
  round.untilAnswers(4, 10);
}

/** Right after an answer, the systems below lose what they have not synced, and the role has to read it back. */
function storageBlackout(round: Round): void {
  const withOwn = ODDS.round.storageBlackout.includesOwnSystem(round.random);
  const hosts = round.storageHosts({ withOwn });
  round.untilAnswers(1);
  round.lose({ hosts }, ['power-off']);
}

/** A follower misses writes, and returns just when the leader is lost. */
function laggingFollower(round: Round): void {
  round.lose(round.follower);
  round.untilAnswers(3, 12);
  round.heal();
  if (ODDS.round.laggingFollower.delaysLossOfLeader(round.random)) round.wait(0.01, 0.3);
  round.lose(round.leader);
  round.untilElected();
  round.untilAnswers(2, 5);
}

/** Faults of any kind, including those of plugins. An empty target can be any daemon of the cluster. */
function anyFaults(round: Round): void {
  const { leader, successor, follower, random } = round;
  const odds = ODDS.round.anyFaults;
  round.injectAny({ leader, follower, anyone: {} }[random.pick(odds.firstVictim)]);
  for (let more = odds.extraFaultCount(random); more > 0; more--) {
    round.wait(0, random.pick([0.1, 1.5]));
    round.injectAny(random.pick([successor, follower, {}]));
    if (odds.restarts(random)) round.actions.push(RESTART_DAEMONS_ACTION);
  }
  round.wait(0.3, 1.5);
}

/** A pattern that is listed twice is drawn twice as often. */
function patternsOf({ hosts, leads, use }: OwnRole): Pattern[] {
  // `systems` includes the role's own system, so any further one is a system that it depends on.
  const hasStorage = use.systems.length > 1;
  const hasState = use.usesDisk || !hasStorage;
  const patterns = [anyFaults];
  if (hasStorage) patterns.push(storageBlackout);
  if (hasState) patterns.push(blackout);
  if (hosts.length === 1) return patterns;
  if (hasState) patterns.push(laggingFollower, followersBlackout);
  if (leads !== undefined)
    patterns.push(deposedLeader, deposedLeader, shortReigns, shortReigns, slowElection);
  else if (hasState) patterns.push(deposedLeader, shortReigns, blackout, blackout);
  return patterns;
}

/** The patterns of the opening, in its order and with their names in reports. */
const OPENING_PATTERNS: Readonly<Record<string, Pattern>> = {
  'deposed-leader': deposedLeader,
  blackout,
  'lagging-follower': laggingFollower,
  'short-reigns': shortReigns,
  'slow-election': slowElection,
  'storage-blackout': storageBlackout,
};

/** Draws one round of each pattern for each of the user's roles that it suits. */
export function roundsOfEachPattern(
  subject: ScenarioUnderTest,
  random: RandomStream,
): { pattern: string; role: string; actions: StormAction[] }[] {
  const { own } = subject;
  if (!own) return [];

  return Object.entries(OPENING_PATTERNS).flatMap(([name, pattern]) =>
    own.roles
      .filter((target) => patternsOf(target).includes(pattern))
      .map((target) => {
        const round = new Round(subject, own.pace, target, random);
        pattern(round);
        return { pattern: name, role: target.role, actions: round.actions };
      }),
  );
}

/** Deals the patterns of all roles at random, each before any comes again. */
export class Rounds {
  private left: { readonly role: OwnRole; readonly pattern: Pattern }[] = [];

  constructor(
    private readonly subject: ScenarioUnderTest,
    private readonly own: OwnService,
  ) {}

  /** Returns the steps of one round. The rules of the storms may forbid some of its faults, or all. */
  next(random: RandomStream): StormAction[] {
    const { roles, pace } = this.own;
    if (this.left.length === 0)
      this.left = random.shuffle(
        roles.flatMap((role) => patternsOf(role).map((pattern) => ({ role, pattern }))),
      );
    const { role, pattern } = this.left.pop()!;
    const round = new Round(this.subject, pace, role, random);
    pattern(round);
    return round.actions;
  }
}
