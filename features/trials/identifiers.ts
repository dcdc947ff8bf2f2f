/**
 * Identifiers that read like English. NEVER REWORD THEM: users write them in `accept`, `--accept` and `--only`,
 * stored reports are compared by them, and the name of a row selects its seeds.
 */

/** The rows of `assess`. */
export const ROW_NAMES = {
  noFault: 'no fault',
  fullDisk: (host: string) => `the disk of ${host} is full`,
  powerOff: (host: string) => `${host} loses power`,
  partition: (host: string) => `${host} is cut off`,
  replacedPod: (host: string) => `a pod is replaced (${host})`,
  replacedContainer: (host: string) => `a container is replaced (${host})`,
  machinePowerOff: (hosts: readonly string[]) => `the machine of ${hosts.join(', ')} loses power`,
  rackPowerOff: (rack: string) => `the rack ${rack} loses power`,
  sitePowerOff: (site: string) => `the site ${site} loses power`,
  sitePartition: (site: string) => `the site ${site} is cut off`,
  kill: (daemon: NamedDaemon) => `${daemonName(daemon)} is killed`,
  pause: (daemon: NamedDaemon) => `${daemonName(daemon)} pauses`,
  /** The variant of a row's fault that hits a leader. */
  whileLeading: (row: string, leader = 'it') => `${row} while ${leader} leads`,
};

interface NamedDaemon {
  readonly role: string;
  /** True if no other host has the role. */
  readonly isOnly: boolean;
  /** The state of the role's leader, if it has one. */
  readonly state: string | undefined;
  /** Set only if the hosts of the role differ. */
  readonly host: string | undefined;
}

function daemonName({ role, isOnly, state, host }: NamedDaemon): string {
  const amongSeveral = state ? `the ${state}` : 'one';
  const article = isOnly ? 'the' : amongSeveral;
  return host === undefined ? `${article} ${role}` : `${article} ${role} on ${host}`;
}

/** Replacing a container is the same failure as replacing a pod, so it has the same seeds, and either name selects it. */
export function asPodRow(name: string): string {
  return name.replace('a container is replaced', 'a pod is replaced');
}

/**
 * Strips the cluster-specific parts from a row's name: the host of a daemon, the number of hosts on a machine, and
 * whether hosts are pods or containers.
 * @param name with `?` for each host, rack and site
 */
export function rowKind(name: string): string {
  return asPodRow(name)
    .replace(' on ?', '')
    .replace(/\?(, \?)+/, '?');
}

/** The generated scenarios. `--out` derives the names of its files from these. */
export const TRIAL_NAMES = {
  noFault: 'without a fault',
  firstAnswer: 'a first answer',
  plan: 'the plan',
  partOfPlan: 'a part of the plan',
  rollback: 'the way back',
  failovers: (when: 'before' | 'after') => `failovers ${when} the plan`,
  kill: (role: string, host: string) => `${role} on ${host} is killed`,
  atStep: (when: 'in' | 'after', step: number, fault: string) => `${when} step ${step}, ${fault}`,
  repaired: (trial: string) => `${trial}, and is repaired`,
};

/** The generated steps that can fail. The name identifies the problem of a row, or a finding. */
export const STEP_NAMES = {
  clientsWork: 'clients work before the fault',
  clientsRecover: 'clients recover',
  clientsContinue: 'clients go on',
  worstMoment: 'the worst moment comes',
  takeover: (role: string) => `another ${role} takes over`,
};

/** The steps of a storm that check the service, by phase. Failure modes get the name as `step`. */
export const CHECK_NAMES = {
  'before-faults': 'clients work',
  'after-healing': 'service returns',
  'during-fault': 'service returns while the fault lasts',
} as const;

/** The name under which `--accept` refers to non-option words in a list of Java options. */
export const OTHER_WORDS_NAME = 'other words';

/** Stands for the unknown hosts of clients in the `hosts` of a rehearsal's commands. */
export const CLIENT_HOSTS = 'each host with clients';

/** The keys of an exploration's `coverage.combinations`, and their parts. */
export const COMBINATION_NAMES = {
  pauseBeforeSending: 'pause before sending',
  tornWrite: 'torn write',
  lostPeer: 'loss of the peer',
  lostStorage: 'loss of the storage',
  withRestart: (fault: string) => `${fault} and restart`,
  site: (point: string, state: string | undefined, role: string) => `${point} of ${state} ${role}`,
  afterFault: (site: string, fault: string) => `${site} after ${fault}`,
  faultAt: (fault: string, site: string) => `${fault} at ${site}`,
};

/** The keys of `coverage.opening`, by which the reports of shards are merged. */
export const OPENING_NAMES = {
  singleFault: (fault: string, state: string | undefined, role: string) =>
    `${fault} of ${state === undefined ? role : `${state} ${role}`}`,
  onHost: (storm: string, host: string) => `${storm} on ${host}`,
  killAfterCommand: (command: string, role: string) => `${command}, then kill of ${role}`,
  stopAfterKill: (role: string) => `stop after kill of ${role}`,
  killInRecovery: (role: string) => `kill during recovery of ${role}`,
  round: (pattern: string, role: string) => `round ${pattern} of ${role}`,
  crash: (fault: string, event: string, role: string) => `${fault} at ${event} of ${role}`,
  outage: (fault: string, event: string, role: string) => `long ${fault} at ${event} of ${role}`,
  inMatrix: (storm: string, index: number) => `${storm} in scenario ${index + 1}`,
};
