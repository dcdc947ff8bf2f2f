/** Words what the replacement of containers does to their data folders, for `init` and `assess`. */

import { compact, groupBy, unique } from '../../core/base/util/lists.ts';
import { formatList } from '../../core/plugin/values/problem.ts';
import type { Pod } from './pods.ts';
import type { PodFolder } from './volumes.ts';

const MAX_NAMED = 4;
const COPY_FIRST = 'Stop the daemon and copy its data there first, or the change itself loses it.';

/** A folder that is off the volumes of these hosts. */
export interface FolderRisk {
  readonly hosts: readonly string[];
  readonly kind: Pod['kind'];
  readonly folder: PodFolder;
  /** True if the hosts' volumes have different names or paths. */
  readonly hasVariedVolumes: boolean;
}

export interface FolderRiskText {
  readonly why: string;
  readonly details: readonly (readonly [label: string, text: string])[];
  readonly fix: string;
}

/** Those that lose data come first. */
export function listFolderRisks(pods: ReadonlyMap<string, Pod>): FolderRisk[] {
  const signature = ({
    folder: { role, configured, place, nearVolume, unknownImage },
  }: HostFolder) =>
    JSON.stringify([
      role,
      configured,
      place,
      nearVolume?.target,
      nearVolume?.freePath,
      unknownImage,
    ]);

  const risks = groupBy(foldersWithFate('lost', pods), signature).map((group) => ({
    hosts: group.map(({ host }) => host),
    kind: group[0]!.kind,
    folder: group[0]!.folder,
    hasVariedVolumes: unique(group.map(({ folder }) => folder.nearVolume?.source)).length > 1,
  }));
  const rank = ({ folder }: FolderRisk) => Number(folder.isDispensable === true);
  return risks.sort((a, b) => rank(a) - rank(b));
}

export function describeFolderRisk(risk: FolderRisk): FolderRiskText {
  const { hosts, kind, folder } = risk;
  const { configured, holds = 'its data', isPathKnown, unknownImage } = folder;
  const reason = isPathKnown ? `\`${configured}\` is not on a volume` : 'it has no volume';
  const doubt = unknownImage ? ', unless its image declares one' : '';

  return {
    why: `Replacing the ${kind} ${formatList(hosts, 'or', MAX_NAMED)} deletes ${holds}: ${reason}${doubt}.`,
    details: [
      ['Set by', describeSetting(folder)],
      ['Volume', describeVolumes(risk)],
    ],
    fix: `${describeMove(folder)} ${COPY_FIRST}`,
  };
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
  const { nearVolume, unknownImage } = folder;
  const name = hasVariedVolumes ? 'A volume' : `\`${nearVolume?.source}\``;
  return compact([
    nearVolume ? `${name} is mounted at \`${nearVolume.target}\`.` : 'None is mounted near it.',
    unknownImage && `Those of the image \`${unknownImage}\` are unknown.`,
  ]).join(' ');
}

function describeMove({ configured, isPathKnown, nearVolume, property }: PodFolder): string {
  if (!isPathKnown) return 'Mount a volume at the folder that the image uses.';

  // The path depends on the user who runs the daemon.
  if (configured.includes('$') && property) {
    const path = nearVolume?.freePath;
    return path
      ? `Set \`${property.key}\` to \`${path}\`.`
      : `Mount a volume, and set \`${property.key}\` to a folder on it.`;
  }

  const mount = `Mount a volume at \`${configured}\``;
  if (!nearVolume?.freePath || !property) return `${mount}.`;
  return `${mount}, or move the folder to \`${nearVolume.freePath}\` with \`${property.key}\`.`;
}

/** Says which folders the simulation keeps, although a real replacement may not. */
export function describeFolderDoubts(pods: ReadonlyMap<string, Pod>): string[] {
  const unknown = foldersWithFate('unknown', pods).filter(({ folder }) => !folder.isDispensable);
  const anonymous = foldersWithFate('anonymous', pods);
  const hostsOf = (group: readonly HostFolder[]) =>
    formatList(unique(group.map(({ host }) => host)), 'and', MAX_NAMED);
  const keys = unique(unknown.map(({ folder }) => folder.property?.key ?? folder.configured));
  const paths = unique(anonymous.map(({ folder }) => folder.configured));

  return compact([
    unknown.length > 0 &&
      `The files do not show whether ${formatList(keys, 'and', MAX_NAMED)} of ${hostsOf(unknown)} ${keys.length > 1 ? 'are' : 'is'} on a volume. Quorate assumes so; check it in a running container.`,
    anonymous.length > 0 &&
      `Only an anonymous volume holds ${formatList(paths, 'and', MAX_NAMED)} of ${hostsOf(anonymous)}. \`docker compose up\` reuses it, but not after \`docker compose down\`.`,
  ]);
}

interface HostFolder {
  readonly host: string;
  readonly kind: Pod['kind'];
  readonly folder: PodFolder;
}

function foldersWithFate(fate: PodFolder['fate'], pods: ReadonlyMap<string, Pod>): HostFolder[] {
  return [...pods].flatMap(([host, { kind, folders = [] }]) =>
    folders.flatMap((folder) => (folder.fate === fate ? { host, kind, folder } : [])),
  );
}
