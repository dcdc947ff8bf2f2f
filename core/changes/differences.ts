/** Accounts for each difference between the user's files that is no key or whole file of the simulated hosts. */

import { posix } from 'node:path';
import type { Logging } from '../plugin/declarations/procedure.ts';
import { MAX_FACTOR } from '../plugin/keys/amounts.ts';
import { TRY_UNDER_LOAD } from '../plugin/keys/change-rules.ts';
import { hasRange } from '../plugin/values/host-range.ts';
import type { UserCluster } from '../trials/target.ts';
import { groupBy, unique } from '../util/lists.ts';
import { type Account, type Change, changeOf, type Difference, type Finding } from './account.ts';
import { isStartField, judgeImage } from './containers.ts';
import { isRangeFieldCovered } from './host-fields.ts';
import { isDnsProperty, type OptionContext } from './java-options.ts';
import { judgeLaunchChange, judgeVariable, NOT_SIMULATED } from './judge-launches.ts';
import { isRiskyKeyChange, judgeValues, worstAccount } from './judge-settings.ts';
import type { LaunchChange } from './launch-changes.ts';
import { isLogFile, judgeLogFile } from './log-settings.ts';
import type { Roles } from './roles.ts';
import type { Variables } from './scripts.ts';
import { dockerBytes, kubernetesBytes } from './sizes.ts';
import type { ValueChange } from './source-changes.ts';
import { isManifestPath, namesKey, ownerOf } from './source-values.ts';
import { judgeStartCommand } from './start-commands.ts';
import { daemonChanges, hostNamed, type RolloutClusters } from './subject.ts';

/** Patterns for the fields that lead to a value, joined by blanks. The first match counts. */
const FIELDS: readonly (readonly [RegExp, Account])[] = [
  [
    /^\S+\/\S* metadata (annotations|labels) | annotations \S*(checksum|restartedAt)|^services \S+ (labels|annotations)\b|^version$/,
    { is: 'harmless', why: 'it only describes the object' },
  ],
  [
    / template metadata annotations [^\s/]+$/,
    { is: 'harmless', why: 'an annotation without a prefix is private to its user' },
  ],
  [
    / (readinessProbe|livenessProbe|startupProbe|updateStrategy|minReadySeconds|terminationGracePeriodSeconds|stop_grace_period)\b/,
    { is: 'simulated', why: 'the pods are replaced as NEW says' },
  ],
  [
    /^services \S+ depends_on\b/,
    { is: 'harmless', why: 'the runbook replaces each container by itself' },
  ],
  [
    / (volumes|volumeMounts|volumeClaimTemplates|tmpfs)\b/,
    {
      is: 'unknown',
      isRisk: true,
      why: 'a simulated host keeps its data wherever a volume is mounted, but a real daemon may start without them',
      check: 'compare the mounts with the folders of the data',
    },
  ],
  [
    /^services \S+ (user|read_only)$| securityContext (runAsUser|readOnlyRootFilesystem)$/,
    {
      is: 'unknown',
      isRisk: true,
      why: 'a real daemon may no longer be allowed to write its files',
      check: 'check the owners and mounts of the folders for data, logs and configuration',
    },
  ],
  [
    /^hosts \S+ ip$|ipv[46]_address$/,
    {
      is: 'unknown',
      why: 'the plan keeps the old address, and peers, firewalls and caches of names may keep it too',
      check: 'list who knows the host by its address, and move one host at a time',
    },
  ],
];
const unknown = (why: string, check = TRY_UNDER_LOAD): Account => ({ is: 'unknown', why, check });
const risk = (why: string, check: string): Account => ({ ...unknown(why, check), isRisk: true });
const OTHER_START = risk(
  'the container may no longer start its daemon',
  'start one container with it',
);
const MAY_STAY_DOWN = risk(
  'a container that ends may then stay down',
  'check what else starts it again',
);
const DEPLOY_POLICY = /^services \S+ deploy restart_policy /;
const RESTART_POLICY = /^services \S+ restart$/;
const MEMORY_LIMIT = /(limits memory|mem_limit)$/;
/** What says how many daemons there are, and where. */
export const MEMBERS =
  /^(host_groups|hosts|.* (roles|replicas|scale))\b|(SERVERS|REPLICAS|--servers)$/;
const PUBLIC_VALUE = / (image|mountPath|volumes|replicas|memory|mem_limit|cpu|ip|restart)$/;

/** Whether a change of this field of a manifest may cost memory, data or protection. */
export function isRiskyField(path: readonly string[]): boolean {
  const patterns = FIELDS.flatMap(([pattern, { isRisk }]) => (isRisk ? pattern : []));
  return [...patterns, RESTART_POLICY, DEPLOY_POLICY, MEMORY_LIMIT].some((pattern) =>
    pattern.test(path.join(' ')),
  );
}

export function listOtherDifferences(
  subject: RolloutClusters,
  roles: Roles,
  settings: readonly Change[],
): Difference[] {
  const judge = new DifferenceJudge(subject, roles, settings);
  const { values: changed, launches } = subject.sourceChanges;
  const findings = [
    ...launches.flatMap((change) => judge.ofLaunch(change)),
    ...changed.flatMap((value) => judge.ofValue(value)),
  ];
  const likeness = ({ kind, name, change, values }: Finding) =>
    JSON.stringify([kind, name, change, values]);
  return groupBy(findings, likeness).map((group) => {
    const { place: _, ...first } = group[0]!;
    const places = unique(group.flatMap(({ place }) => place || []));
    return { ...first, places, account: worstAccount(group.map(({ account }) => account)) };
  });
}

class DifferenceJudge {
  /** The hosts that gain or lose a daemon. */
  private readonly moved: readonly string[];
  private readonly logging: readonly Logging[];

  constructor(
    private readonly subject: RolloutClusters,
    private readonly roles: Roles,
    private readonly settings: readonly Change[],
  ) {
    const { added, removed } = daemonChanges(subject);
    this.logging = roles.order.flatMap((role) => roles.procedureOf(role)?.logging ?? []);
    this.moved = [...added, ...removed].map(({ host }) => host);
  }

  ofLaunch(change: LaunchChange): Finding[] {
    const owners = change.daemons?.hosts.map((host) => this.subject.pods.get(host)?.workload.name);
    return judgeLaunchChange(change, {
      logging: this.logging,
      limitBytes: this.memoryLimit(owners),
      java: this.javaOf(owners?.[0]),
      judgeProperty: (...property) => this.judgeProperty(change, ...property),
    });
  }

  ofValue(value: ValueChange): Finding[] {
    const { kind, name, file, path, owner, before, after } = value;
    if (this.isAccountedElsewhere(value)) return [];
    const container = path[path.indexOf('containers') + 1];
    const within = isManifestPath(path)
      ? [path.includes('containers') && container, path[0]]
      : [owner];
    const place = [...within.filter(Boolean), kind === 'file' && name === file ? '' : file].join(
      ' in ',
    );
    const account = this.judge(value);
    if (!account) {
      const isOfContainer = path[0] === 'services' || path[2] === 'template';
      const findings = judgeVariable(value, place, {
        isPartial: true,
        logging: this.logging,
        limitBytes: this.memoryLimit(isOfContainer ? [owner] : undefined),
        variables: this.variablesBeside(value),
        java: this.javaOf(owner),
        judgeProperty: () => undefined,
      });
      const isOfStart = isStartField(path, this.subject.pods);
      return findings.map((finding) => {
        if (finding.kind !== 'variable') return finding;
        const isUnknownFlag = isOfStart && finding.account === NOT_SIMULATED;
        return { ...finding, kind, account: isUnknownFlag ? OTHER_START : finding.account };
      });
    }
    const isPublic =
      kind === 'field' && PUBLIC_VALUE.test(path.join(' ')) && !path[0]!.startsWith('Secret/');
    const hidden = (text: string | undefined) =>
      text && this.subject.variant.draft.secrets.inText(text);
    const values = isPublic ? ([hidden(before), hidden(after)] as const) : undefined;
    return [{ kind, name, place, change: changeOf(before, after), values, account }];
  }

  /** Whether the changed settings, the launches, or the added and removed daemons, already stand for this value. */
  private isAccountedElsewhere({
    kind,
    name,
    conf,
    before,
    after,
    path,
    owner,
    script,
  }: ValueChange): boolean {
    const { old, next = old, pods } = this.subject;
    const isIn = ({ pods: own }: typeof old) =>
      [...own.values()].some(({ workload }) => workload.name === owner);
    if (
      isIn(old) !== isIn(next) &&
      this.moved.some((host) => pods.get(host)?.workload.name === owner)
    )
      return true;
    if (kind === 'file')
      return (
        script !== undefined || this.settings.some(({ file }) => posix.basename(file) === conf)
      );
    if (kind === 'field' && old.isClusterFile && path[0] === 'hosts') {
      const [, host = '', field = 'roles'] = path;
      if (hasRange(host))
        return isRangeFieldCovered(field, old.cluster.model.hosts, next.cluster.model.hosts);
      const stays = [old, next].every(({ cluster }) => hostNamed(cluster.model.hosts, host));
      return (
        /^(roles|add-roles|conf)$/.test(field) ||
        (!stays && (before === undefined || after === undefined))
      );
    }
    if (kind === 'field')
      return old.isClusterFile === true && /^(conf|name|extends)$/.test(path[0] ?? '');
    if (kind !== 'key') return false;
    // A key may only have moved to another file, or be written with its newer name.
    const [side, value] = after === undefined ? [next, before] : [old, after];
    const isUnchanged = side.cluster.model.hosts.some((host) =>
      Object.values(host.conf).some(({ keys }) => keys[name] === value),
    );
    return isUnchanged || this.settings.some(({ key }) => key === name);
  }

  /** Undefined for a variable or a flag that sets no key. */
  private judge(value: ValueChange): Account | undefined {
    const { kind, name, path, before, after } = value;
    const fields = path.join(' ');
    if (kind === 'key')
      return unknown(
        'the simulated hosts do not get this value',
        'check which hosts get this file',
      );
    if (kind === 'file' && isLogFile(name)) return judgeLogFile(name, before, after, this.logging);
    if (kind === 'file') return unknown('the simulation does not read it, and real daemons may');
    if (RESTART_POLICY.test(fields)) return judgeRestartPolicy(before, after);
    if (DEPLOY_POLICY.test(fields)) return judgeDeployPolicy(value, this.subject);
    const [, account] =
      (kind === 'field' && FIELDS.find(([pattern]) => pattern.test(fields))) || [];
    if (account) return account;
    if (kind === 'field' && name === 'image') return judgeImage(value, this.subject);
    const ofScript = judgeStartCommand(value, this.subject);
    if (ofScript) return ofScript;
    const key = this.keySetBy(name) ?? this.keyListedIn(value);
    if (key !== undefined) return { is: 'simulated', why: `it sets \`${key}\`` };
    const isOfHost = this.subject.old.isClusterFile && path[0] === 'hosts';
    if (this.moved.length > 0 && !isOfHost && MEMBERS.test(kind === 'field' ? fields : name))
      return { is: 'simulated', why: 'it says where daemons run' };
    if (MEMORY_LIMIT.test(fields)) return judgeMemoryLimit(path, before, after);
    if (kind !== 'field') return undefined;
    return isStartField(path, this.subject.pods) ? OTHER_START : NOT_SIMULATED;
  }

  private keySetBy(name: string): string | undefined {
    return this.settings.find(({ key }) => key && namesKey(name, key))?.key;
  }

  /** The first key of a value such as `a=1 b=2`, if each of its changed words sets a changed key. */
  private keyListedIn({ before = '', after = '' }: ValueChange): string | undefined {
    const [was, is] = [before.split(/\s+/), after.split(/\s+/)];
    const words = [...was, ...is].filter(
      (word) => word && was.includes(word) !== is.includes(word),
    );
    const keys = words.map(
      (word) => this.settings.find(({ key }) => word.startsWith(`${key}=`))?.key,
    );
    return keys.includes(undefined) ? undefined : keys[0];
  }

  /** Judges a `-D` option. It is simulated only if it reaches a script of the simulated hosts. */
  private judgeProperty(
    { scripts, daemons }: LaunchChange,
    name: string,
    before?: string,
    after?: string,
  ): Account | undefined {
    const isSimulated = this.settings.some(({ file }) => scripts.includes(file));
    if (isDnsProperty(name))
      return isSimulated ? { is: 'simulated', why: 'the simulated daemons read it' } : undefined;
    const setting = daemons?.launch.settingOfProperty?.(name);
    if (!setting) return undefined;
    const { hosts } = this.subject.old.cluster.model;
    const host = hosts.find((own) => daemons?.hosts.includes(own.name)) ?? hosts[0]!;
    const account = judgeValues({ ...setting, before, after }, host, this.roles);
    if (isRiskyKeyChange(account)) return { ...account, isRisk: true };
    return isSimulated || account.is !== 'simulated' ? account : undefined;
  }

  /** Another image is a difference of its own, so that of NEW stands for both sides. */
  private javaOf(owner: string | undefined): OptionContext['java'] {
    const { old, next = old, sourceChanges } = this.subject;
    const place = sourceChanges.next.find(
      ({ name, path }) => name === 'image' && ownerOf(path) === owner,
    )?.value;
    const of = ({ cluster }: UserCluster) => ({ named: cluster.model.software?.java, place });
    return { old: of(old), next: of(next) };
  }

  /** The variables of the same container or file in NEW. */
  private variablesBeside({ file, path }: ValueChange): Variables {
    const beside = this.subject.sourceChanges.next.filter(
      (other) =>
        other.kind === 'variable' &&
        other.file === file &&
        String(other.path.slice(0, -1)) === String(path.slice(0, -1)),
    );
    return Object.fromEntries(beside.map(({ name, value }) => [name, value]));
  }

  /** The lowest memory limit in NEW of these services or workloads, or else of all. */
  private memoryLimit(owners: readonly (string | undefined)[] | undefined): number {
    const limits = this.subject.sourceChanges.next.filter(
      ({ path }) => MEMORY_LIMIT.test(path.join(' ')) && (owners?.includes(ownerOf(path)) ?? true),
    );
    return Math.min(
      ...limits.map((limit) => limitBytes(limit.path, limit.value) || Number.POSITIVE_INFINITY),
    );
  }
}

function judgeRestartPolicy(before = 'no', after = 'no'): Account {
  const isNoWeaker =
    ['always', 'unless-stopped', before].includes(after) ||
    (before === 'no' && /^on-failure(:\d+)?$/.test(after));
  return isNoWeaker
    ? {
        is: 'harmless',
        why: 'the container is restarted after a crash at least as often as before',
      }
    : MAY_STAY_DOWN;
}

/** Its fields have defaults and override `restart`, so the policies that result are compared. */
function judgeDeployPolicy(
  { name, owner, after }: ValueChange,
  { old, next = old }: RolloutClusters,
): Account {
  const [was, is] = [restartPolicyOf(old, owner), restartPolicyOf(next, owner)];
  const isTime = name === 'delay' || name === 'window';
  if (!was || !is) return isTime || after === 'any' ? NOT_SIMULATED : MAY_STAY_DOWN;
  const account = judgeRestartPolicy(was, is);
  return isTime && !account.isRisk ? NOT_SIMULATED : account;
}

/** In the notation of `restart`. Undefined for a service without a daemon. */
function restartPolicyOf({ pods }: UserCluster, owner: string | undefined): string | undefined {
  const pod = [...pods.values()].find(({ workload }) => workload.name === owner);
  if (!pod) return undefined;
  const { when = 'no', retries } = pod.restart ?? {};
  return retries === undefined ? when : `${when}:${retries}`;
}

function limitBytes(path: readonly string[], size: string | undefined): number {
  return isManifestPath(path) ? kubernetesBytes(size) : dockerBytes(size);
}

function judgeMemoryLimit(path: readonly string[], before?: string, after?: string): Account {
  const growth = limitBytes(path, after) / limitBytes(path, before);
  if (growth >= 1 && growth <= MAX_FACTOR)
    return { is: 'harmless', why: 'the limit only grows; check that the nodes have the memory' };
  return risk(
    'a container is killed if it needs more than its limit, and may not start if no node has that much',
    isManifestPath(path)
      ? 'check the unit: `Mi` is a mebibyte, and `m` a thousandth of a byte'
      : 'compare it with `docker stats`',
  );
}
