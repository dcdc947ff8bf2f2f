/** `{ process: NameNode, host: m2, is: running }` and `{ role: QuorumPeerMain, host: m2, is: leader }`. */

import {
  type CheckSubject,
  type CheckWorld,
  defineExpectation,
  type Matcher,
  type ProcessView,
  type Selector,
  type Truth,
  t,
  type Verdict,
} from '../../../core/plugin/index.ts';
import {
  every,
  joinTexts,
  missingMaster,
  msg,
  preferringRoles,
  render,
  some,
  successorOf,
  withEvidence,
} from '../../../core/plugin/internal.ts';
import { deposedDoubt, planOf } from '../leaders.ts';
import { defectOf } from '../readiness.ts';
import {
  checkedHosts,
  decisiveResults,
  HOST_OPTIONS,
  type HostOptions,
  hasRole,
  hostConflict,
  narrowsHosts,
  overHosts,
} from './hosts.ts';
import { listedRoles, overRoles, roleOf, subjectConflict } from './subject.ts';
import { isTask, isTransientState } from './transient.ts';
import { testState } from './unobserved.ts';

export const process = defineExpectation({
  summary: 'Checks whether a process is running, paused or gone',
  options: {
    process: preferringRoles(t.processSelector({ about: 'the program, as `jps` prints it' })),
    ...HOST_OPTIONS,
    host: t.selector({ about: `${HOST_OPTIONS.host.about} (default: all)`, optional: true }),
    is: t.oneOf(['running', 'paused', 'gone'], {
      about: 'the expected state',
      default: 'running',
    }),
  },
  example: { process: 'QuorumPeerMain', host: 'm2', is: 'gone' },
  commands: {
    'On the host': 'ps aux',
  },
  conflict: (options) => subjectConflict(options.process) ?? hostConflict(options, false),
  kinds: () => [],
  subjects: (options, world) => subjectsOf(options.process, options, world),
  check: (options, world) =>
    overRoles(options.process, world, (one) => checkProcess(one, options, world)),
});

export const role = defineExpectation({
  summary: 'Checks the state of a role',
  options: {
    role: preferringRoles(t.selector({ about: 'the role, as `jps` prints it' })),
    ...HOST_OPTIONS,
    is: t.matcher(undefined, { about: 'the expected state' }),
    ready: t.bool({
      about:
        'whether it has also joined the cluster, as `cluster: whole` requires. For a worker, this is unknown while no master leads and no standby counts it',
      optional: true,
    }),
  },
  example: { role: 'QuorumPeerMain', host: 'm2', is: 'leader' },
  commands: {
    QuorumPeerMain: 'zkServer.sh status',
    NameNode: 'hdfs haadmin -getAllServiceState',
    ResourceManager: 'yarn rmadmin -getAllServiceState',
    HMaster: "curl -s '<host>:16010/jmx?qry=Hadoop:service=HBase,name=Master,sub=Server'",
  },
  noCommand:
    'Other roles report their state only in their logs. A paused or partitioned process does not respond to commands, so the check uses the state that the process last reported for itself.',
  conflict: (options) =>
    subjectConflict(options.role) ??
    hostConflict(options, !listedRoles(options.role)?.every(narrowsHosts)),
  kinds: () => [],
  subjects: (options, world) => subjectsOf(options.role, options, world),
  check: (options, world) =>
    overRoles(options.role, world, (one) => checkRole(one, options, world)),
});

function subjectsOf(selector: Selector, options: HostOptions, world: CheckWorld): CheckSubject[] {
  const programs = selector.kind === 'list' ? selector.items : [selector];
  return programs.map((one) => ({
    kind: 'process',
    name: roleOf(one),
    hosts: checkedHosts(options, world, one),
  }));
}

function checkProcess(
  process: Selector,
  options: HostOptions & { readonly is: string },
  world: CheckWorld,
): Verdict<Truth> {
  const { is } = options;
  const stateOf = ({ stopped }: ProcessView) => (stopped ? 'paused' : 'running');
  const { result, evidence } = checkStates(world, {
    subject: process,
    options,
    stateOf,
    isWanted: (state) => state === is,
  });

  const absent = is === 'gone' ? undefined : result.absent;
  return withEvidence(render({ ...result, absent }), evidence);
}

function checkRole(
  role: Selector,
  options: HostOptions & { readonly is: Matcher; readonly ready: boolean | undefined },
  world: CheckWorld,
): Verdict<Truth> {
  const { is, ready } = options;
  const test = (state: string) => testState(is, state, roleOf(role), world);
  const undecidedStates = new Set<string>();

  const stateOf = (view: ProcessView) => {
    const state = view.state ?? 'starting';
    if (ready === undefined || state === world.roles.get(view.program)?.unknownState) return state;
    const defect = defectOf(view, world) ?? (successorOf(view, world) && 'deposed');
    const doubt = defect === undefined && test(state) !== false && readinessDoubt(view, world);
    if (!doubt) return ready === (defect === undefined) ? state : `${state} (${defect ?? 'ready'})`;

    const undecided = `${state} (${doubt})`;
    undecidedStates.add(undecided);
    return undecided;
  };

  const isWanted = (state: string) => (undecidedStates.has(state) ? 'unknown' : test(state));
  const { result, evidence } = checkStates(world, { subject: role, options, stateOf, isWanted });
  const doubt = result.doubt ?? deposedLeader(world, roleOf(role), result);
  return withEvidence(render({ ...result, doubt }), evidence);
}

/** Why a process without a defect is not known to be ready. */
function readinessDoubt(view: ProcessView, world: CheckWorld): string | undefined {
  if (view.published.isBeingChecked) return 'its healthcheck has not answered since the last fault';

  const master = missingMaster(view, world);
  return master ? `no ${master} leads` : undefined;
}

/** Doubts that one of several hosts leads, if only such a process says so that cannot act as a leader. */
function deposedLeader(
  world: CheckWorld,
  role: string,
  { holdsOn = [] }: Pick<Verdict, 'holdsOn'>,
): Verdict['doubt'] {
  const found = holdsOn.flatMap((host) => world.processesOn(host, role));
  const { standing = {} } = world.roles.get(role) ?? {};
  const isDeposed = (view: ProcessView) =>
    standing[view.state ?? ''] === 'leads' && !world.leads(view);
  if (found.length === 0 || !found.every(isDeposed)) return undefined;
  return deposedDoubt(found, false);
}

interface StateCheck {
  readonly subject: Selector;
  readonly options: HostOptions;
  readonly stateOf: (view: ProcessView) => string;
  readonly isWanted: (state: string) => Truth;
}

interface HostResult {
  readonly host: string;
  /** The states of the host's processes, separated by commas. */
  readonly state: string;
  readonly holds: Truth;
  readonly isTransient: boolean;
}

/** Checks a program's state on each given host. The state is `gone` on a host where the program is not running. */
function checkStates(world: CheckWorld, check: StateCheck) {
  const { subject, options } = check;
  const program = roleOf(subject);
  const seen = checkedHosts(options, world, subject).map((host) => checkHost(world, check, host));

  const counted = withoutBystanders(seen, program, options, world);
  const combined = overHosts(options, counted, subject);
  const shown =
    combined.holds === true && counted.length > 0 ? decisiveResults(counted, true) : seen;
  const wrong = shown.filter(({ holds }) => holds !== true);

  const isAbsent = seen.every(({ state }) => state === 'gone');
  const states = shown.map(
    ({ host, state }) => msg`[process-state] ${program} on ${host} is ${state}`,
  );
  const result = {
    ...combined,
    isTransient:
      (isTask(program, world) && !isAbsent) || seen.some(({ isTransient }) => isTransient),
    absent: isAbsent
      ? `no ${program} was running on ${seen.map(({ host }) => host).join(', ')}`
      : undefined,
    saw: joinTexts(states, ', '),
  };

  const evidence = () => wrong.flatMap(({ host }) => world.lastChange(program, host) ?? []);
  return { result, evidence };
}

function checkHost(world: CheckWorld, check: StateCheck, host: string): HostResult {
  const { subject, stateOf, isWanted } = check;
  const program = roleOf(subject);
  const liveStates = world.processesOn(host, program).map(stateOf);
  const planned = planOf(world, host).roles.filter((role) => role === program).length;

  const isOneGone =
    liveStates.length === 0 || (liveStates.length < planned && seesMissingProcesses(check));
  const states = isOneGone ? [...liveStates, 'gone'] : liveStates;

  const mustAllMatch = subject.kind === 'role' && subject.quantifier === 'each' && !subject.state;
  const matches = states.map(isWanted);
  const holds = mustAllMatch ? every(matches) : some(matches);
  const isTransient =
    holds === true && liveStates.some((state) => isTransientState(program, state, world));

  return { host, state: states.join(', '), holds, isTransient };
}

/** A host may run several processes of a role. `each`, `any` and `any-host` also see those that are missing. */
function seesMissingProcesses({ subject, options }: StateCheck): boolean {
  const isAnyHost = options['any-host'] !== undefined;
  if (subject.kind !== 'role') return isAnyHost;
  if (subject.includesDead === false) return false;
  return isAnyHost || subject.quantifier !== 'one';
}

/** A daemon is always gone from a host that never had it. That says nothing about "any host". */
function withoutBystanders<T extends { readonly host: string; readonly holds: Truth }>(
  results: readonly T[],
  program: string,
  options: HostOptions,
  world: CheckWorld,
): readonly T[] {
  const selector = options.host ?? options['any-host'];
  if (selector && selector.kind !== 'all') return results;
  return results.filter(({ host, holds }) => !holds || hasRole(world, host, program));
}
