/** Words what the replacement of containers does to their data folders, for `init` and `assess`. */

import { compact, groupBy, unique, uniqueBy } from '../../core/base/util/lists.ts';
import type { Assumption } from '../../core/plugin/declarations/assumption.ts';
import { idOf } from '../../core/plugin/declarations/statement.ts';
import { formatList } from '../../core/plugin/values/problem.ts';
import type { FolderMove, Pod, PodFolder } from './pods.ts';
import { assume } from './wordings.ts';

const MAX_NAMED = 4;

/** A folder that is off the volumes of these hosts. */
export interface FolderRisk {
  readonly hosts: readonly string[];
  readonly kind: Pod['kind'];
  readonly folder: PodFolder;
  readonly harm: 'data-loss' | 'outage' | 'none';
  /** True if the hosts' volumes have different names or paths. */
  readonly hasVariedVolumes: boolean;
}

export interface FolderRiskText {
  readonly why: string;
  readonly details: readonly (readonly [label: string, text: string])[];
  readonly fix: string;
}

interface HostFolder {
  readonly host: string;
  readonly kind: Pod['kind'];
  readonly folder: PodFolder;
}

/** Those that lose data come first. */
export function listFolderRisks(pods: ReadonlyMap<string, Pod>): FolderRisk[] {
  const signature = ({ folder }: HostFolder) =>
    JSON.stringify({ ...folder, nearVolume: { ...folder.nearVolume, source: undefined } });

  const risks = groupBy(foldersOf(pods, isRisk), signature).map((group) => ({
    hosts: group.map(({ host }) => host),
    kind: group[0]!.kind,
    folder: withoutHarmfulMove(group[0]!.folder, pods),
    harm: harmOf(group[0]!.folder),
    hasVariedVolumes: unique(group.map(({ folder }) => folder.nearVolume?.source)).length > 1,
  }));
  return risks.sort((a, b) => Number(b.harm === 'data-loss') - Number(a.harm === 'data-loss'));
}

/** Containers often share a configuration file, in which a move would take another one's folder off its volume. */
function withoutHarmfulMove(folder: PodFolder, pods: ReadonlyMap<string, Pod>): PodFolder {
  const { nearVolume, property, configured } = folder;
  if (!nearVolume?.move || nearVolume.move.variable !== undefined) return folder;

  const alike = foldersOf(
    pods,
    (other) => other.property?.key === property?.key && other.configured === configured,
  );
  const suitsAll = alike.every(
    (other) => other.folder.nearVolume?.move?.path === nearVolume.move?.path,
  );
  return suitsAll ? folder : { ...folder, nearVolume: { ...nearVolume, move: undefined } };
}

/** An anonymous volume may be intended, but not if it hides the user's own. */
function isRisk({ fate, nearVolume }: PodFolder): boolean {
  return fate === 'lost' || (fate === 'anonymous' && nearVolume?.isHidden === true);
}

function harmOf({ isDispensable, hasCopy }: PodFolder): FolderRisk['harm'] {
  if (isDispensable) return 'none';
  return hasCopy ? 'outage' : 'data-loss';
}

export function describeFolderRisk(risk: FolderRisk): FolderRiskText {
  return {
    why: describeLoss(risk),
    details: [
      ['Set by', describeSetting(risk.folder)],
      ['Volume', describeVolumes(risk)],
    ],
    fix: `${describeRemedy(risk)} First copy the data, with its owner, out of the old ${risk.kind}: the change deletes it.`,
  };
}

function describeLoss({ hosts, kind, folder }: FolderRisk): string {
  const { configured, holds = 'its data', isPathKnown, unknownImage, mount, hasCopy } = folder;
  const replacing = `Replacing the ${kind} ${formatList(hosts, 'or', MAX_NAMED)}`;
  const loss = hasCopy ? `one copy of ${holds}, so the daemon may not start` : holds;
  if (mount?.kind === 'anonymous')
    return `${replacing} after \`docker compose down\` loses ${loss}: \`${configured}\` is only on an anonymous volume.`;

  const reason = isPathKnown
    ? `\`${configured}\` is not on a ${volumeOf(kind)}`
    : `it has no ${volumeOf(kind)} for data`;
  const doubt = unknownImage ? ', unless its image declares one' : '';
  return `${replacing} deletes ${loss}: ${reason}${doubt}.`;
}

function volumeOf(kind: Pod['kind']): string {
  return kind === 'pod' ? 'persistent volume' : 'volume';
}

function describeSetting(folder: PodFolder): string {
  const { property, basedOn, place, isDefault, isPathKnown, configured } = folder;
  const key = property ? `\`${property.key}\`` : 'the configuration';
  const at = place ? ` (${place})` : '';
  if (!isPathKnown) return `${key}${at}; the image may not use \`${configured}\``;
  if (basedOn) return `the default of ${key}, under \`${basedOn.key}\`${at}`;
  return isDefault ? `the default of ${key}` : `${key}${at}`;
}

function describeVolumes({ folder, hasVariedVolumes }: FolderRisk): string {
  const { nearVolume, unknownImage, mount } = folder;
  const name = hasVariedVolumes ? 'A volume' : `\`${nearVolume?.source}\``;
  const facts = compact([
    nearVolume && `${name} is mounted at \`${nearVolume.target}\`.`,
    mount?.kind === 'temporary' && `The mount at \`${mount.target}\` is temporary.`,
    mount?.kind === 'anonymous' &&
      `The anonymous volume at \`${mount.target}\` ${nearVolume?.isHidden ? 'hides it there' : 'comes from the image'}.`,
  ]);
  return compact([
    facts.join(' ') || 'None is mounted near it.',
    unknownImage && `The volumes of the image \`${unknownImage}\` are unknown.`,
  ]).join(' ');
}

function describeRemedy({ kind, folder }: FolderRisk): string {
  const { configured, isPathKnown, nearVolume, property, mount } = folder;
  const mountVolume = `Mount a ${mount?.kind === 'anonymous' ? 'named volume' : volumeOf(kind)}`;
  if (!isPathKnown) return `${mountVolume} at the folder that the image uses.`;

  const move = nearVolume?.move && describeMove(nearVolume.move, property!.key, kind);
  // No mount can name a path that depends on the daemon's user.
  if (configured.includes('$'))
    return move
      ? `Move ${move}`
      : `${mountVolume}, and move the folder there with \`${property?.key}\`. Also change any variable or script that names the folder.`;

  return `${mountVolume} at \`${configured}\`${move ? `, or move ${move}` : '.'}`;
}

function describeMove(
  { path, variable, mentions }: FolderMove,
  key: string,
  kind: Pod['kind'],
): string {
  const variables = mentions.map((name) => `\`${name}\` and `).join('');
  return `this ${kind}'s folder to \`${path}\` with \`${variable ?? key}\`. A move must include ${variables}any script that names the folder.`;
}

/** Says which folders the simulation keeps, although a real replacement may not. */
export function describeFolderDoubts(pods: ReadonlyMap<string, Pod>): string[] {
  const anonymous = foldersOf(pods, (folder) => folder.fate === 'anonymous' && !isRisk(folder));

  return compact([
    anonymous.length > 0 &&
      `Only an anonymous volume holds ${nameFolders(anonymous)}. \`docker compose up\` reuses it, but not after \`docker compose down\`.`,
  ]);
}

/** The simulation keeps a folder whose fate is unknown, so a replacement that is survived proves nothing. */
export function volumeAssumptions(pods: ReadonlyMap<string, Pod>): Assumption[] {
  const unknown = foldersOf(
    pods,
    ({ fate, isDispensable }) => fate === 'unknown' && !isDispensable,
  );
  const assumptions = unknown.map(
    ({ folder: { role, property, configured } }): Assumption => ({
      ...assume('unknown-volume', { folder: property?.key ?? configured, role }),
      affects: { verdicts: 'kept-data', roles: [role] },
      supply:
        'the path in a file of the source, or check it in a running container and list this assumption under `settled`',
    }),
  );
  return uniqueBy(assumptions, idOf);
}

/** For example, "`/a` of `m1`; `/b` of `w1` and `w2`". */
function nameFolders(folders: readonly HostFolder[]): string {
  return groupBy(folders, ({ folder }) => folder.configured)
    .map((group) => {
      const hosts = formatList(unique(group.map(({ host }) => host)), 'and', MAX_NAMED);
      return `\`${group[0]!.folder.configured}\` of ${hosts}`;
    })
    .join('; ');
}

function foldersOf(
  pods: ReadonlyMap<string, Pod>,
  matches: (folder: PodFolder) => boolean,
): HostFolder[] {
  return [...pods].flatMap(([host, { kind, folders = [] }]) =>
    folders.filter(matches).map((folder) => ({ host, kind, folder })),
  );
}
