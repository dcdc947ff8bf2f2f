/** `{ cluster: whole }`: one check for all daemons, whatever their roles are. */

import {
  type CheckWorld,
  defineExpectation,
  type EventPlace,
  type HostPlan,
  type Truth,
  t,
  type Verdict,
} from '../../../core/plugin/index.ts';
import {
  concat,
  groupBy,
  isMasterRole,
  joinTexts,
  memoize,
  msg,
  type RoleGroup,
  render,
  successorOf,
  type Text,
  type Violation,
  withEvidence,
  withRemark,
} from '../../../core/plugin/internal.ts';
import { describeLeaders, lagOf, lossesOf, mayBeLockedOut, planOf } from '../leaders.ts';
import { defectOf, rivalOf } from '../readiness.ts';
import { checkRedundant } from '../redundant.ts';
import { checkServing } from '../serving.ts';
import { answersByDaemon, askFurther, askSystems, furtherAnswers } from '../system-views.ts';
import { withLeaderDoubt } from './several-leaders.ts';
import { lastChangeOfCandidate, processesOf, roleSubject } from './subject.ts';
import { plannedRoles } from './transient.ts';
import { unobservedProcesses } from './unobserved.ts';

interface Defect {
  readonly violation: Extract<Violation, { role: string }>;
  readonly changed: EventPlace | undefined;
  /** The hosts of processes that still believe that they lead. */
  readonly deposed?: readonly string[];
  /** Why they cannot write although they reach their quorum. */
  readonly lag?: Text | undefined;
  /** How many votes a leader needs, and how many it can get. */
  readonly shortfall?: Text | undefined;
  /** The last changes of the members that their quorum lacks. */
  readonly losses?: readonly EventPlace[];
  /** The hosts of the group that has no leader, if the role has several groups. */
  readonly among?: readonly string[];
}

export const cluster = defineExpectation({
  summary:
    'Checks that each role has a leader, that all daemons are ready or in sync, or that clients can write',
  options: {
    cluster: t.oneOf(['whole', 'led', 'serving', 'redundant'], {
      about:
        '`led`: in each ensemble or nameservice, every role that can lead has a leader that is not paused and can reach its quorum. `whole`: in addition, every daemon is running, and the current master counts it as a live member. `redundant`: in addition, quorum members are in sync, standby NameNodes are tailing edits, and blocks and workers have a spare in service (no failover is attempted). `serving`: a new client of each system can write, and MapReduce jobs do not fail',
    }),
    except: t.list(t.path(), {
      about: 'for `redundant`: the HDFS files and directories that are meant to have one copy',
      optional: true,
    }),
  },
  example: { cluster: 'whole' },
  conflict: ({ cluster, except }) =>
    except && cluster !== 'redundant'
      ? msg`[except-needs-redundant] \`except\` applies only to \`cluster: redundant\``
      : undefined,
  noCommand:
    'No single command covers all systems. An operator would run the commands for the `process` and `role` checks on each daemon.',
  kinds: () => [],
  subjects: ({ cluster }, world) =>
    [...plannedRoles(world.cluster)].map((role) => roleSubject(role, cluster, world)),
  probes({ cluster }, world) {
    if (cluster === 'serving') return askSystems(world, 'writes');
    return cluster === 'redundant' ? askSystems(world, 'redundancy') : [];
  },
  furtherProbes: ({ cluster }, world) => (cluster === 'redundant' ? askFurther(world) : []),
  check(options, world, answers, probes = []) {
    const { cluster } = options;
    const answerOf = answersByDaemon(answers, probes);
    if (cluster === 'serving') return explained(mayRecover(checkServing(world, answerOf)), world);

    const hasUnready = cluster !== 'led' && hasUnreadyDaemon(world, searchOf(options));
    const others = [
      ...(cluster !== 'led' ? duplicateLeaders(world) : []),
      ...leaderlessRoles(world).filter(
        (defect) => cluster === 'led' || !isBetweenTurns(defect, world),
      ),
    ];

    if (hasUnready) return withUnreadyDaemons(world, others);
    if (others.length > 0) {
      const isOpen = others.every((defect) => mayHaveUnobservedLeader(defect, world));
      return isOpen ? { ...failureOf(others), holds: 'unknown' as const } : failureOf(others);
    }
    if (cluster === 'redundant') {
      const furtherAnswerOf = furtherAnswers(answers.slice(probes.length), world);
      const verdict = checkRedundant(world, answerOf, furtherAnswerOf, options.except);
      return withLeaderDoubt(mayRecover(verdict), world);
    }

    const lockedOut =
      world.linkRules().some(({ blocksNew }) => blocksNew) &&
      world.processes().find((one) => mayBeLockedOut(one, world) && world.leads(one));
    if (lockedOut) {
      const { program, host } = lockedOut;
      const saw = msg`[locked-out-leader] the ${program} on ${host} cannot open new connections to its quorum`;
      return render({ holds: 'unknown' as const, saw });
    }

    const unchecked = cluster === 'whole' && findBeingChecked(world);
    if (unchecked) {
      const saw = msg`[awaits-healthcheck] ${unchecked.program} on ${unchecked.host} has not answered its healthcheck since the last fault`;
      return render({ holds: 'unknown' as const, saw });
    }

    const state = msg`[saw-cluster] the cluster is ${cluster}`;
    const saw =
      cluster === 'led'
        ? withRemark(state, joinTexts(['', ...describeLeaders(world)], '; '))
        : state;
    const verdict = render({ holds: true, saw, violations: [], evidence: [] });
    return cluster === 'led' ? verdict : withLeaderDoubt(verdict, world);
  },
});

function findBeingChecked(world: CheckWorld) {
  return [...plannedRoles(world.cluster)]
    .flatMap((role) => world.processes(role))
    .find(({ published }) => published.isBeingChecked);
}

function mayHaveUnobservedLeader({ violation }: Defect, world: CheckWorld): boolean {
  const candidates = unobservedProcesses(violation.role, world);
  return violation.kind === 'no-leader' && candidates.some(({ stopped }) => !stopped);
}

function mayRecover(verdict: Verdict<Truth>): Verdict<Truth> {
  return verdict.holds === false ? { ...verdict, isTransient: true } : verdict;
}

function failureOf(defects: readonly Defect[]): Verdict {
  return render({
    holds: false,
    isTransient: true,
    saw: joinTexts(defects.map(describeWithVotes), ', '),
    violations: defects.map(({ violation }) => violation),
    // Report only the first defect, because later roles depend on earlier ones.
    evidence: defects.slice(0, 1).flatMap(evidenceOf),
  });
}

function evidenceOf({ changed, losses = [] }: Defect): readonly EventPlace[] {
  return losses.length === 0 && changed ? [changed] : losses;
}

/** Lists the daemons only if someone asks, since each of thousands that come back is a reason to evaluate. */
function withUnreadyDaemons(world: CheckWorld, others: readonly Defect[]): Verdict {
  // The list may change with any daemon, so the verdict must have read them all.
  for (const role of world.roles.keys()) world.processes(role);
  let failure: Verdict | undefined;
  const details = () => {
    failure ??= failureOf([...unreadyDaemons(world), ...others]);
    return failure;
  };

  return {
    holds: false,
    isTransient: true,
    get saw() {
      return details().saw;
    },
    get messages() {
      return details().messages;
    },
    get violations() {
      return details().violations;
    },
    get evidence() {
      // A heartbeat moves the last event of a daemon, and leaves the verdict as it is.
      return failureOf(unreadyDaemons(world)).evidence;
    },
  };
}

/** The explanation starts from a role without a leader, or else from a daemon that is not ready. */
function explained(verdict: Verdict<Truth>, world: CheckWorld): Verdict<Truth> {
  if (verdict.holds !== false || verdict.evidence) return verdict;
  return withEvidence(verdict, () => {
    const [defect] = [...leaderlessRoles(world), ...unreadyDaemons(world)];
    return defect && evidenceOf(defect);
  });
}

function describeWithVotes(defect: Defect): Text {
  return defect.shortfall
    ? withRemark(describe(defect), concat`: ${defect.shortfall}`)
    : describe(defect);
}

function describe({ violation, deposed = [], lag, among }: Defect): Text {
  if (lag) return lag;
  const { kind, role } = violation;
  if (kind === 'daemon')
    return msg`[daemon-state] ${role} on ${violation.host} is ${violation.state}`;
  if (kind === 'no-leader' && deposed.length > 0)
    return msg`[deposed-leader] the ${violation.state} ${role} on ${deposed.join(', ')} is paused or cannot reach its quorum`;
  if (kind === 'no-leader' && among)
    return msg`[no-leader-among] no ${role} is ${violation.state} on ${among.join(', ')}`;
  if (kind === 'no-leader') return msg`[no-leader] no ${role} is ${violation.state}`;
  return msg`[saw-leads] ${role} leads on ${joinTexts(violation.hosts, msg`[and-on]  and on `)}`;
}

/** Where a check has last found a daemon that was not ready. It decides only how soon the next one is found. */
const searchOf = memoize((_options: object) => ({ at: 0 }));

function hasUnreadyDaemon(world: CheckWorld, search: { at: number }): boolean {
  const { hosts } = world.cluster;
  for (let tried = 0; tried < hosts.length; tried++, search.at++) {
    const plan = hosts[search.at % hosts.length]!;
    const isUnready = (role: string) => defectOn(plan, role, world) !== undefined;
    if (world.daemonsOn(plan).some(isUnready)) return true;
  }
  return false;
}

function unreadyDaemons(world: CheckWorld): Defect[] {
  return [...world.roles.keys()].flatMap((role) =>
    world.cluster.hosts.flatMap((plan) => {
      const state = defectOn(plan, role, world);
      if (state === undefined) return [];
      const changed = world.lastChange(role, plan.name);
      return { violation: { kind: 'daemon', role, host: plan.name, state }, changed };
    }),
  );
}

function defectOn(plan: HostPlan, role: string, world: CheckWorld): string | undefined {
  const wanted = world.daemonsOn(plan).filter((candidate) => candidate === role).length;
  if (wanted === 0 || !world.roles.has(role)) return undefined;
  const here = world.processesOn(plan.name, role);
  return here.length < wanted ? 'gone' : here.flatMap((one) => defectOf(one, world) ?? [])[0];
}

/** Finds roles with more than one leader, which happens while a deposed leader has not yet stepped down. */
function duplicateLeaders(world: CheckWorld): Defect[] {
  return [...world.roles].flatMap(([role, { standing = {}, electorate }]) => {
    if (!electorate) return deposedMasters(role, world);

    const leaders = processesOf(world, role).filter(
      ({ state = '' }) => standing[state] === 'leads',
    );
    if (leaders.length < 2) return [];

    const groups = leaders.map(({ host, published }) =>
      published.members || published.group !== undefined
        ? originOf(world, role, host)
        : electorate(planOf(world, host)),
    );

    return leaders.flatMap(({ host, changed }, at) => {
      const first = groups.indexOf(groups[at]);
      if (groups[at] === undefined || first === at) return [];
      const hosts = [leaders[first]!.host, host];
      return { violation: { kind: 'two-leaders', role, hosts }, changed };
    });
  });
}

/**
 * Without an electorate, two masters may belong to separate clusters. So only one that has been replaced counts,
 * or that has published the same election as another.
 */
function deposedMasters(role: string, world: CheckWorld): Defect[] {
  if (!isMasterRole(role, world)) return [];

  return processesOf(world, role).flatMap((master) => {
    const successor = successorOf(master, world) ?? rivalOf(master, world);
    if (!successor) return [];
    const hosts = [master.host, successor.host].toSorted();
    return { violation: { kind: 'two-leaders', role, hosts }, changed: successor.changed };
  });
}

/** The planned group of most of the host's present group, so that the parts of a split ensemble still count as one. */
function originOf(world: CheckWorld, role: string, host: string): string | RoleGroup | undefined {
  const { group, electorate } = world.roles.get(role)!;
  const own = world.groupsOf(role).find(({ hosts }) => hosts.includes(host));
  const planned = (own?.hosts ?? [])
    .map((name) => planOf(world, name))
    .filter((plan) => plan.roles.includes(role) && electorate?.(plan) !== undefined)
    .flatMap((plan) => (group ? group(plan, world.cluster) : electorate?.(plan)) ?? []);
  const [most] = groupBy(planned, (name) => name).toSorted((a, b) => b.length - a.length);
  return most?.[0] ?? own;
}

/** A lock is free for a moment whenever it changes hands. */
function isBetweenTurns({ violation, deposed = [] }: Defect, world: CheckWorld): boolean {
  return deposed.length === 0 && world.roles.get(violation.role)?.takesTurnsAt !== undefined;
}

function isTurnOfOtherRole(role: string, world: CheckWorld): boolean {
  const lock = world.roles.get(role)?.takesTurnsAt;
  if (lock === undefined) return false;
  return [...world.roles]
    .filter(([other, { takesTurnsAt }]) => other !== role && takesTurnsAt === lock)
    .some(([other]) => world.processes(other).some((process) => world.leads(process)));
}

function leaderlessRoles(world: CheckWorld): Defect[] {
  return [...world.roles].flatMap(([role, { standing = {}, quorum }]) => {
    const [leading] = Object.keys(standing).filter((state) => standing[state] === 'leads');
    if (!leading || !plannedRoles(world.cluster).has(role)) return [];

    const leaders = processesOf(world, role).filter(
      ({ state = '' }) => standing[state] === 'leads',
    );
    if (leaders.length === 0 && isTurnOfOtherRole(role, world)) return [];

    const groups = world.groupsOf(role);
    return groups.flatMap(({ hosts: among }): Defect[] => {
      const own = leaders.filter(({ host }) => among.includes(host));
      if (own.some((process) => world.leads(process))) return [];

      const violation = { kind: 'no-leader', role, state: leading } as const;
      const deposed = own.map(({ host }) => host);
      const lag = lagOf(own, world);
      const losses = lossesOf(own, world);
      const shortfall = quorum?.describeShortfall?.(
        processesOf(world, role).filter(({ host }) => among.includes(host)),
        world,
      );

      if (groups.length === 1)
        return [
          {
            violation,
            deposed,
            lag,
            shortfall,
            losses,
            changed: lastChangeOfCandidate(role, world),
          },
        ];

      return [
        {
          violation,
          deposed,
          lag,
          shortfall,
          losses,
          among,
          changed: world.lastChange(role, deposed[0] ?? among[0]),
        },
      ];
    });
  });
}
