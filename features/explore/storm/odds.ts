/**
 * The fixed odds of the storm generators. Weights that depend on the cluster, such as those of a role's patterns, and
 * ranges of times stay with the code that uses them.
 *
 * A function is called with the random stream, and a weighted list is passed to `random.pick`. Changing an entry, or the
 * order of its weights, changes the storms of every seed. So does replacing one helper with another of the same
 * probability, since each maps the stream's numbers differently.
 */

import type { RandomStream } from '../../../core/simulator/kernel/random.ts';

export type Chance = (random: RandomStream) => boolean;

const PPM_PER_PERCENT = 10_000;

export const ODDS = {
  /** Choices in several kinds of storm. */
  common: {
    variesSetting: allButOneIn(2),
    appliesKnownFix: allButOneIn(5),
    faultKindCount: between(2, 4),
    /** Here and for the gaps, the choices are the `RANGES_MS` of fault-generator.ts. */
    faultDuration: weighted({ brief: 1, session: 3, call: 3, long: 1 }),
    victimHosts: weighted({ one: 6, two: 1, all: 1 }),
    /** For a swarm storm, a round or a deep chain that has no check before healing. */
    endsWithFinalFault: inHundred(10),
  },

  long: {
    strategy: weighted({ fresh: 1, targeted: 1, mutated: 1 }),
    ending: weighted({ 'no-loss': 1, loss: 1, 'repeated-loss': 2 }),
    gap: weighted({ brief: 3, session: 2, call: 1 }),
    lastGap: weighted({ brief: 1, session: 2, call: 2 }),

    // How a fault follows the previous one. Overlapping faults find the most bugs.
    overlapsPreviousFault: percent(60),
    followsImmediately: percent(15),
    repeatsVictim: percent(50),
    repeatsOnlyHost: percent(40),
    waitsForStateChange: percent(30),
    waitsForSystemCall: percent(20),
    systemCall: weighted({ fsync: 2, rename: 1, write: 1, send: 1 }),
    nthSystemCall: between(1, 6),

    // Restarts between two faults. A power failure counts as an instant fault.
    restartsAfterTimedFault: percent(15),
    restartsAfterInstantFault: percent(50),
    restartIsPartial: allButOneIn(2),
    partialRestartIncludesRole: allButOneIn(2),
  },

  /** A long storm with a single fault, which strikes during an operator's command. */
  duringCommand: {
    isTried: oneIn(8),
    hitsLeader: allButOneIn(3),
    isTimedByDelay: oneIn(3),
  },

  /** A long storm that replays an earlier one up to an injection point. */
  targeted: {
    picksStateChange: oneIn(2),
    hitsDaemonOfPoint: allButOneIn(4),
    usesEventTrigger: allButOneIn(2),
    addsSecondFault: allButOneIn(2),
  },

  /** A long storm that varies an earlier one. */
  mutated: {
    changesDuration: oneIn(3),
    replacedSteps: between(0, 1),
    afterNewFault: weighted({ nothing: 2, restart: 1 }),
  },

  blackout: {
    hitsOnlyMajority: oneIn(4),
  },

  /** The features that a swarm storm enables. */
  swarmFeatures: {
    /** These take a member away from its peers. */
    disruptiveKind: weighted({ partition: 2, pause: 1, kill: 1, 'power-off': 1 }),
    extraFeatureCount: [1, 1, 2],
    extraFeatureTiming: weighted({ 'leader-call': 2, 'event-or-system-call': 1, 'any-time': 3 }),
    tearsWrites: oneIn(3),
    partitionFrom: weighted({ daemons: 2, rest: 1, 'as-generated': 1 }),
    armsCallFaults: allButOneIn(2),
    callFaultKind: weighted({ 'lose-answer': 3, 'hold-call': 1, 'fail-call': 1 }),
    skipsReadCalls: allButOneIn(4),
  },

  /** The victims and the timing of a swarm storm. */
  swarm: {
    aim: weighted({ leader: 2, member: 3, state: 1, all: 1, cluster: 1 }),
    /** With overlapping faults, several members can claim to lead. */
    whichLeader: weighted({ any: 1, latest: 2 }),
    /** What the storm waits for between two strikes. */
    cue: weighted({ time: 2, election: 1, answers: 1 }),
    awaitedAnswers: between(1, 6),
    /** A storm picks one of these, and applies it after each strike. */
    restarts: [inHundred(35), inHundred(60), inHundred(100)],
  },

  round: {
    /** How a daemon is taken away from its peers. */
    loss: weighted({ 'cut-off': 2, partition: 1, pause: 1, kill: 1, 'power-off': 1 }),
    silentLoss: weighted({ 'cut-off': 3, pause: 1 }),
    partitionIsComplete: percent(75),

    // The patterns of rounds.ts.
    deposedLeader: {
      clock: weighted({ back: 1, 'back later': 2, any: 1, right: 2 }),
      hidesSuccessor: percent(75),
    },
    shortReigns: {
      reignCount: [1, 1, 2, 3],
      waitsBriefly: percent(30),
      waitsForAnswer: percent(25),
      restarted: weighted({ nobody: 2, followers: 1, all: 1 }),
    },
    slowElection: {
      crashesAll: percent(25),
      silencesOneAfterCrash: percent(50),
      slowsLinksInsteadOfDisk: percent(25),
    },
    blackout: { slowsDisk: percent(30) },
    storageBlackout: { includesOwnSystem: percent(80) },
    laggingFollower: { delaysLossOfLeader: percent(30) },
    anyFaults: {
      firstVictim: weighted({ leader: 2, follower: 1, anyone: 1 }),
      extraFaultCount: between(0, 3),
      restarts: percent(30),
    },
  },

  chain: {
    strikesBeforeSystemCall: percent(65),
    partitionsOnlyFromPeerRole: percent(50),
    rebootsAtOnce: percent(50),
    lostPeer: weighted({ kill: 2, pause: 1, partition: 1, 'power-off': 1 }),
    lostStorage: weighted({ 'power-off': 2, kill: 1, pause: 1 }),
    /** Whether the chain's earlier faults end while the new one lasts, by the new fault. */
    healsEarlierFaults: {
      holdCall: percent(50),
      pause: percent(80),
      partition: percent(80),
      lostPeer: percent(40),
      customFault: percent(30),
    },
  },
} as const;

/** Like any other chance, these consume a random number. */
export const ALWAYS = percent(100);
export const NEVER = percent(0);

function oneIn(count: number): Chance {
  return (random) => random.int(0, count - 1) === 0;
}

function allButOneIn(count: number): Chance {
  return (random) => random.int(0, count - 1) > 0;
}

function percent(share: number): Chance {
  return (random) => random.chance(share * PPM_PER_PERCENT);
}

function inHundred(count: number): Chance {
  return (random) => random.int(1, 100) <= count;
}

function between(min: number, max: number): (random: RandomStream) => number {
  return (random) => random.int(min, max);
}

/** Lists each choice as often as its weight says. */
function weighted<Choice extends string>(weights: Record<Choice, number>): readonly Choice[] {
  const choices = Object.keys(weights) as Choice[];
  return choices.flatMap((choice) => Array<Choice>(weights[choice]).fill(choice));
}
