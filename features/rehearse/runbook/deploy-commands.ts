/** The commands that deploy the user's changed files to Kubernetes or Compose, and the commands that revert them. */

import { compact, unique } from '../../../core/base/util/lists.ts';
import { quoted, singleQuoted } from '../../../core/plugin/values/shell-words.ts';
import { joinNames } from '../../../report/document/wording.ts';
import type { SourceChanges } from '../../changes/source-changes.ts';
import { daemonChanges, type RolloutClusters } from '../../changes/subject.ts';
import type { OperatorLine, TrialDaemon } from '../plan/plan.ts';

type ChangedFile = SourceChanges['files'][number];
type Side = 'OLD' | 'NEW';

interface Deployment<T> {
  readonly change: readonly T[];
  readonly undo: readonly T[];
}

export interface EditPlace {
  readonly backupId: string;
  /** True if no earlier step has deployed NEW. */
  readonly isFirst: boolean;
}

export function deployCommands(
  subject: RolloutClusters,
  { backupId, isFirst }: EditPlace,
): Deployment<OperatorLine> {
  const { files, next, values } = subject.sourceChanges;
  const [firstPod] = subject.pods.values();
  if (firstPod!.kind === 'pod')
    return {
      change: files.flatMap((file) => [
        ...(isFirst ? recordOldCommands(file, subject) : []),
        ...applyWithWarning(file, 'NEW', subject),
      ]),
      undo: files.flatMap((file) => applyWithWarning(file, 'OLD', subject)),
    };

  const edits = files.map((file) => projectEdit(file, backupId));
  // Build all images explicitly: `up` reuses an existing image, and one service may build the image for the others.
  const buildsImages = [...next, ...values].some(
    ({ path: [section, _service, field] }) => section === 'services' && field === 'build',
  );
  const withBuild = (lines: readonly string[]) =>
    compact([...lines, buildsImages && 'docker compose build']).map((run) => ({ hosts: [], run }));

  return {
    change: withBuild(edits.flatMap(({ change }) => change)),
    undo: withBuild(edits.flatMap(({ undo }) => undo)),
  };
}

/** Changes, adds or removes a file of a Compose project, unless someone else has changed it. */
function projectEdit({ oldName, newName }: ChangedFile, backupId: string): Deployment<string> {
  const path = quoted(oldName ?? newName!);
  if (oldName === undefined) {
    const added = inDirectory('NEW', newName!);
    return {
      change: [
        `test -e ${path} || { mkdir -p "$(dirname ${path})" && cp ${added} ${path}; }`,
        `diff ${added} ${path}`,
      ],
      undo: [`test ! -e ${path} || { diff ${added} ${path} && rm ${path}; }`],
    };
  }

  const old = inDirectory('OLD', oldName);
  if (newName === undefined) {
    const backup = `${path}.before-${backupId}`;
    return {
      change: [`test -e ${backup} || { diff ${old} ${path} && mv ${path} ${backup}; }`],
      undo: [`test -e ${path} || mv ${backup} ${path}`],
    };
  }

  const filter = singleQuoted(`take_file ${old} ${inDirectory('NEW', newName)}`);
  return {
    change: [`edit_file ${path} ${backupId} ${filter}`],
    undo: [`restore_file ${path} ${backupId}`],
  };
}

/**
 * Applies OLD first if NEW removes a field. `kubectl apply` removes only fields set by an earlier `apply`, and the
 * objects may come from Helm or `kubectl create`.
 */
function recordOldCommands(file: ChangedFile, subject: RolloutClusters): OperatorLine[] {
  const removesField = subject.sourceChanges.values.some(
    (value) => value.file === file.oldName && value.after === undefined,
  );
  const note = 'This changes no value, but lets the next command remove what NEW lacks.';
  return file.isManifest && removesField
    ? applyCommands(file, 'OLD', subject).map((command) => ({ ...command, note }))
    : [];
}

function applyWithWarning(file: ChangedFile, side: Side, subject: RolloutClusters): OperatorLine[] {
  const warning = scalingWarning(side, subject);
  return applyCommands(file, side, subject).map((line) =>
    warning && line.run ? { ...line, note: compact([warning, line.note]).join(' ') } : line,
  );
}

/** A plan and its rollbacks add and remove one pod at a time, but each manifest already has its final `replicas`. */
function scalingWarning(side: Side, subject: RolloutClusters): string | undefined {
  const podNames = (daemons: readonly TrialDaemon[]) =>
    joinNames(unique(daemons.map(({ host }) => host)).filter((host) => subject.pods.has(host)));
  const { added, removed } = daemonChanges(subject);
  const [coming, going] = (side === 'NEW' ? [added, removed] : [removed, added]).map(podNames);
  const effects = compact([coming && `adds ${coming}`, going && `removes ${going}`]);
  if (effects.length === 0) return undefined;

  return `Warning: applying all of ${side} ${effects.join(' and ')} now, which was not simulated. To follow this plan, apply a copy that has only the changes of this step.`;
}

function applyCommands(file: ChangedFile, side: Side, subject: RolloutClusters): OperatorLine[] {
  const [name, source] =
    side === 'NEW' ? [file.newName, subject.next!] : [file.oldName, subject.old];
  if (name === undefined) return [];
  if (!file.isManifest)
    return [
      { hosts: [], note: `Build what is made from ${name} again, with the file of ${side}.` },
    ];

  const path = inDirectory(side, name);
  // Manifests saved with `kubectl get` contain a `resourceVersion`, which is rejected once the object has changed.
  if (!/\bresourceVersion"?:/.test(source.sourceTexts().get(name) ?? ''))
    return [{ hosts: [], run: `kubectl apply -f ${path}` }];

  const patch = singleQuoted('{"metadata":{"resourceVersion":null}}');
  const objects = `objects=$(kubectl patch --local -f ${path} --type merge -p ${patch} -o json)`;
  const note = 'The API server would refuse the old resourceVersion.';
  return [{ hosts: [], note, run: `${objects} && echo "$objects" | kubectl apply -f -` }];
}

function inDirectory(side: Side, name: string): string {
  return `"\${${side}:?}"/${quoted(name)}`;
}
