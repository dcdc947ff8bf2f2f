/** The steps that change and replace pods and containers: what the simulation does, and what the operator types. */

import { compact, groupBy } from '../../../core/base/util/lists.ts';
import type { SettingChange, ShellCommand } from '../../../core/plugin/declarations/procedure.ts';
import { UNUSED_VALUE } from '../../../core/plugin/keys/configuration-keys.ts';
import { quoted } from '../../../core/plugin/values/shell-words.ts';
import { changesBetween, type FilesByHost } from '../../changes/settings.ts';
import { CHANGED_UNUSED_VALUE, type RolloutClusters } from '../../changes/subject.ts';
import { podReplacementFault, type Workload } from '../../import/index.ts';
import type { Plain } from '../../trials/yaml-text.ts';
import { deployCommands, type EditPlace } from '../runbook/deploy-commands.ts';
import type { OperatorLine, StepCommands } from './plan.ts';
import { formatMillis } from './roles.ts';

/** The downtime between the termination of the old pod and the start of its replacement. */
export const POD_DOWN_MS = 10_000;

export interface PodReplacement {
  /** Set if a controller replaces the pod. `triggers` marks the first step of its rollout, and `isLast` the last. */
  readonly rollout: { readonly triggers: boolean; readonly isLast: boolean } | undefined;
  /** The checks before the stop. */
  readonly guards: StepCommands;
  readonly stops: readonly ShellCommand[];
  readonly starts: readonly ShellCommand[];
  /** The checks that an operator types for the pod's roles. */
  readonly checks: StepCommands;
  /** Makes the step's fault handles unique. */
  readonly handle: string;
  readonly checkTimeoutMs: number;
}

/** Returns the step that replaces the pod `host`, and its commands up to the stop. */
export function podReplacementStep(
  subject: RolloutClusters,
  host: string,
  replacement: PodReplacement,
) {
  const { rollout, guards, stops, starts, checks, handle } = replacement;
  const pod = subject.pods.get(host)!;
  const { kind, statefulSet, readiness, resolvesWhenReady, workload } = pod;
  const downHandle = `replaced-${handle}`;
  const dnsHandle = `unnamed-${handle}`;

  // A controller does not wait for the operator between pods, so the operator checks only after the last one.
  const finalChecks = !rollout || rollout.isLast ? checks : { commands: [], typed: [] };
  const untilStop = [...guards.commands, ...gracefulStopSteps(host, workload, stops)];
  const commands = compact<Plain>([
    ...untilStop,
    resolvesWhenReady && { fault: 'unresolvable', host, as: dnsHandle, 'if possible': true },
    { ...podReplacementFault(host, pod), for: formatMillis(POD_DOWN_MS), as: downHandle },
    { wait: downHandle },
    ...starts.map(({ run }) => ({ host, run })),
    ...readinessSteps(subject, host, replacement),
    resolvesWhenReady && { heal: dnsHandle },
    rollout && statefulSet?.minReadyMs && { wait: formatMillis(statefulSet.minReadyMs) },
    ...finalChecks.commands,
  ]);

  const readyCondition = readiness
    ? 'its readiness probe passes'
    : 'it has started, since it has no readiness probe';

  return {
    title: `Replace the ${kind} ${host}`,
    why: rollout && `Kubernetes does this, and goes on as soon as ${readyCondition}.`,
    commands,
    typed: [...guards.typed, ...operatorCommands(subject, host, replacement), ...finalChecks.typed],
    untilStop,
  };
}

/** Whatever still runs after the grace period is killed with the pod. */
function gracefulStopSteps(
  host: string,
  { graceMs }: Workload,
  stops: readonly ShellCommand[],
): Plain[] {
  const hasGracePeriod = graceMs > 0;
  if (!hasGracePeriod) return [];
  return stops.map(({ run }) => ({ host, run: `timeout ${graceMs / 1_000} ${run}`, exit: 'any' }));
}

/** Waits for the pod's readiness probe. If that cannot be simulated, the roles' own checks stand in for it. */
function readinessSteps(
  { pods, variant }: RolloutClusters,
  host: string,
  { checks, checkTimeoutMs }: PodReplacement,
): Plain[] {
  const { kind, readiness } = pods.get(host)!;
  if (kind !== 'pod' || !readiness) return [];

  const { command, initialDelayMs, periodMs } = readiness;
  const delay = initialDelayMs ? [{ wait: formatMillis(initialDelayMs) }] : [];
  const run = command && variant.draft.secrets.inText(command);
  if (!run) return [...delay, ...checks.commands];

  const probe = { host, run, every: formatMillis(periodMs), within: formatMillis(checkTimeoutMs) };
  return [...delay, probe];
}

function operatorCommands(
  { pods }: RolloutClusters,
  host: string,
  { rollout, checkTimeoutMs }: PodReplacement,
): OperatorLine[] {
  const { workload } = pods.get(host)!;
  const secondsPerPod = Math.ceil(checkTimeoutMs / 1_000);
  if (!rollout) return replaceCommands(host, workload, secondsPerPod);

  const replicas = [...pods.values()].filter((pod) => pod.workload.name === workload.name);
  return rolloutCommands(workload, rollout, secondsPerPod * replicas.length);
}

function rolloutCommands(
  workload: Workload,
  { triggers, isLast }: NonNullable<PodReplacement['rollout']>,
  seconds: number,
): OperatorLine[] {
  const rollout = (verb: string) => `${kubectlFor(workload)} rollout ${verb} ${objectOf(workload)}`;
  const note = `If this has not ended after ${seconds} s, take the rollback from the pod that is not ready.`;
  return compact([
    triggers && { hosts: [], run: rollout('restart') },
    isLast && { hosts: [], run: `${rollout('status')} --timeout=${seconds}s`, note },
  ]);
}

function replaceCommands(host: string, workload: Workload, seconds: number): OperatorLine[] {
  if (workload.kind === 'service') {
    const run = `docker compose up -d --no-deps --force-recreate ${quoted(workload.name)}`;
    return [{ hosts: [], run }];
  }

  const otherwise = `Read \`${kubectlFor(workload)} describe pod ${host}\`. If it cannot be repaired, roll back.`;
  return [
    { hosts: [], run: `${kubectlFor(workload)} delete pod ${quoted(host)} --timeout=${seconds}s` },
    {
      hosts: [],
      run: `${kubectlFor(workload)} wait --for=condition=Ready pod/${quoted(host)} --timeout=10s`,
      note: `${host} is ready`,
      repeat: { seconds, otherwise },
    },
  ];
}

/** Returns what the operator types for a command of a procedure, if its host is a pod. */
export function typedInPod(
  typed: OperatorLine,
  { host, effect }: ShellCommand,
  subject: RolloutClusters,
): OperatorLine {
  const { workload, statefulSet } = subject.pods.get(host)!;
  const isService = workload.kind === 'service';

  if (effect?.is !== 'start' && effect?.is !== 'stop') {
    const through = isService
      ? `docker compose exec -T ${quoted(workload.name)}`
      : `${kubectlFor(workload)} exec ${statefulSet ? quoted(host) : objectOf(workload)} --`;
    return { ...typed, hosts: [], through };
  }

  const starts = effect.is === 'start';
  if (isService)
    return {
      hosts: [],
      run: `docker compose ${starts ? 'up -d --no-deps' : 'stop'} ${quoted(workload.name)}`,
    };
  if (!statefulSet)
    return { hosts: [], note: `Scale ${objectOf(workload)} ${starts ? 'up' : 'down'} by one.` };

  // Scaling adds or removes the highest pod, which may be the wrong one if the range of ordinals moves.
  if (changesFirstOrdinal(subject, workload)) {
    const note = `${starts ? 'Add' : 'Remove'} the pod ${host} by hand. \`ordinals.start\` changes, so \`kubectl scale\` could stop other pods.`;
    return { hosts: [], note };
  }

  // A pod with N pods before it exists when there are N + 1 replicas, and is gone when there are N.
  const replicas = statefulSet.ordinal - statefulSet.firstOrdinal + Number(starts);
  return {
    hosts: [],
    run: `${kubectlFor(workload)} scale ${objectOf(workload)} --replicas=${replicas}`,
  };
}

function changesFirstOrdinal(
  { old, next }: RolloutClusters,
  { name, namespace }: Workload,
): boolean {
  const firstOrdinals = [...old.pods.values(), ...(next?.pods.values() ?? [])]
    .filter(({ workload }) => workload.name === name && workload.namespace === namespace)
    .flatMap(({ statefulSet }) => statefulSet?.firstOrdinal ?? []);
  return new Set(firstOrdinals).size > 1;
}

/** The simulation edits the files that the images would write. The operator deploys the user's changed files. */
export function podEditCommands(
  subject: RolloutClusters,
  before: FilesByHost,
  after: FilesByHost,
  edit: EditPlace,
): Record<'change' | 'undo', StepCommands> {
  const { change, undo } = deployCommands(subject, edit);
  return {
    change: { commands: simulatedEdits(subject, before, after), typed: change },
    undo: { commands: simulatedEdits(subject, after, before), typed: undo },
  };
}

export function podPreparation({ pods, next, old }: RolloutClusters): string {
  const tools = 'The checks need `bash`, `nc` and `curl` in the images.';
  if ([...pods.values()].some(({ kind }) => kind === 'pod')) {
    const directories =
      'Export the folders of the manifests as `OLD` and `NEW`. OLD is the backup, so it must be what runs now.';
    return compact([
      'Paste each block into bash where `kubectl` reaches the cluster.',
      next && directories,
      'If a daemon is not in the default container of its pod, add `-c` and the name of its container to `kubectl exec`.',
      tools,
    ]).join(' ');
  }

  return compact([
    `Paste each block into bash in the folder of the running project. If \`docker compose\` does not find ${old.source} by itself, export \`COMPOSE_FILE\`.`,
    next && "Export the folder of NEW's files as `NEW`, and a copy of OLD's as `OLD`.",
    tools,
  ]).join(' ');
}

function simulatedEdits(
  { cluster, opaqueFiles }: RolloutClusters,
  before: FilesByHost,
  after: FilesByHost,
): Plain[] {
  const edits = [...after].flatMap(([host, files]) => {
    const changes = changesBetween(before.get(host)!, files, cluster.registry);
    return groupBy(changes, ({ file }) => file).map((fileChanges) => {
      const { file, key, after: text } = fileChanges[0]!;
      if (opaqueFiles.has(file)) return { host, command: { run: 'true' } };
      if (key !== undefined) return { host, command: configureStep(fileChanges) };
      const { path } = files[file] ?? before.get(host)![file]!;
      return { host, command: { write: path, content: text || '\n' } };
    });
  });

  return groupBy(edits, ({ command }) => JSON.stringify(command)).map((group) => ({
    ...group[0]!.command,
    host: group.map(({ host }) => host),
  }));
}

function configureStep(changes: readonly SettingChange[]): Plain {
  const set = changes.flatMap(({ key, after }) =>
    after === undefined ? [] : [[key, after === CHANGED_UNUSED_VALUE ? UNUSED_VALUE : after]],
  );
  const unset = changes.flatMap(({ key, after }) => (after === undefined ? key! : []));
  return {
    configure: changes[0]!.file,
    ...(set.length > 0 && { set: Object.fromEntries(set) }),
    ...(unset.length > 0 && { unset }),
  };
}

function kubectlFor({ namespace }: Workload): string {
  return namespace === undefined ? 'kubectl' : `kubectl -n ${quoted(namespace)}`;
}

function objectOf({ kind, name }: Workload): string {
  return quoted(`${kind.toLowerCase()}/${name}`);
}
