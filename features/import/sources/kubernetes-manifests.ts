/** Finds the Kubernetes manifests of a source, and chooses one version of each workload. */

import { basename, dirname, sep } from 'node:path';
import { compact, unique } from '../../../core/base/util/lists.ts';
import { type Assumption, outside, stated } from '../../../core/plugin/declarations/assumption.ts';
import { DocumentNode } from '../../source-files/document.ts';
import type { ImportInput } from '../../source-files/input.ts';
import type { PluginCatalog } from '../systems.ts';
import { nameOf, namespaceOf, shareNamespace } from './kubernetes-pod.ts';
import { assume } from './wordings.ts';

const WORKLOADS = [
  'StatefulSet',
  'Deployment',
  'DaemonSet',
  'ReplicaSet',
  'ReplicationController',
  'Pod',
];

const OTHER_KINDS = ['ConfigMap', 'Secret', 'Service', 'HorizontalPodAutoscaler'];

const MANIFEST = new RegExp(`\\bkind"?\\s*:\\s*"?(${[...WORKLOADS, ...OTHER_KINDS].join('|')})\\b`);

const BACKUP_DIRECTORY =
  /(?<![a-z])(old|backups?|bak|before|previous|orig(inal)?|archived?)(?![a-z])/i;
const HELM_ACTION = /\{\{-?\s*(\.Values|\.Release|include |template |if |range )/;
const HEADER_OF_RENDERED_CHART = /^# Source: /m;

export interface Manifests {
  /** The files that are read. */
  readonly paths: readonly string[];
  /** Their objects. */
  readonly objects: readonly DocumentNode[];
  /** Directories that are skipped, because they repeat a workload. */
  readonly otherVersions: readonly string[];
  readonly objectsOfAllVersions: readonly DocumentNode[];
}

export function readManifests(input: ImportInput, systems: PluginCatalog): Manifests {
  const paths = manifestPaths(input);
  const objects = paths.flatMap((path) => objectsIn(path, input, systems));

  const otherVersions = findOtherVersions(input, objects);
  const isRead = (path: string) => !otherVersions.includes(dirname(path));

  return {
    paths: paths.filter(isRead),
    objects: objects.filter(({ file }) => isRead(file)),
    otherVersions,
    objectsOfAllVersions: objects,
  };
}

export function objectsOfKind(
  { objects }: Pick<Manifests, 'objects'>,
  ...kinds: readonly string[]
): DocumentNode[] {
  return objects.filter((object) => kinds.includes(object.get('kind').text ?? ''));
}

/** Returns the folders that contain a Helm chart. */
export function findHelmCharts(input: ImportInput): string[] {
  return input.paths.filter((path) => basename(path) === 'Chart.yaml').map((path) => dirname(path));
}

/** Whether a file is a manifest with unrendered Helm actions. */
export function isUnrenderedHelmManifest(text: string): boolean {
  return MANIFEST.test(text) && HELM_ACTION.test(text) && !HEADER_OF_RENDERED_CHART.test(text);
}

function manifestPaths(input: ImportInput): string[] {
  const charts = findHelmCharts(input);
  return input.candidates(/\.(ya?ml|json)$/).filter((path) => {
    const text = input.text(path) ?? '';
    const isInChart = charts.some((chart) => path.startsWith(`${chart}${sep}templates${sep}`));
    return MANIFEST.test(text) && !isUnrenderedHelmManifest(text) && !isInChart;
  });
}

/** Unpacks lists. A syntax error is reported only if the manifest names a configuration file. */
function objectsIn(path: string, input: ImportInput, systems: PluginCatalog): DocumentNode[] {
  const text = input.text(path)!;
  const namesConfFile = [...systems.files.keys()].some((name) => text.includes(name));
  return DocumentNode.allIn(input, path, namesConfFile).flatMap((root) =>
    root.get('items').exists ? root.get('items').items : [root],
  );
}

/** Finds the subdirectories, such as `old/`, that repeat a workload of the directory that the user has named. */
function findOtherVersions(input: ImportInput, objects: readonly DocumentNode[]): string[] {
  const workloads = objectsOfKind({ objects }, ...WORKLOADS);
  const topLevel = workloads.filter(({ file }) => dirname(file) === input.directory);
  const repeated = workloads.filter((other) =>
    topLevel.some((owner) => isOtherVersion(owner, other)),
  );
  return unique(repeated.map(({ file }) => dirname(file)));
}

/** Says which other versions of the manifests were skipped, and whether one of them may be the deployed one. */
export function describeOtherVersions(
  input: ImportInput,
  manifests: Manifests,
  owners: readonly DocumentNode[],
): Assumption[] {
  const { otherVersions, objectsOfAllVersions } = manifests;
  const directories = otherVersions.map((directory) => input.nameOf(directory));

  return compact([
    directories.length > 0 && outside(assume('other-manifests', { directories })),
    ...otherVersions.map((directory) =>
      doubtAboutSubdirectory(input, directory, objectsOfAllVersions),
    ),
    ...owners.map((owner) => doubtAboutVersion(input, owner, manifests)),
  ]);
}

/** Returns an assumption if a skipped subdirectory may be the deployed one: it is neither a backup nor a mere copy. */
function doubtAboutSubdirectory(
  input: ImportInput,
  directory: string,
  defined: readonly DocumentNode[],
): Assumption | undefined {
  if (BACKUP_DIRECTORY.test(input.nameOf(directory))) return undefined;

  const filesIn = (place: string) =>
    unique(defined.map(({ file }) => file)).filter((file) => dirname(file) === place);
  const texts = filesIn(input.directory).map((file) => input.text(file));
  const unread = filesIn(directory).find((file) => !texts.includes(input.text(file)));
  if (unread === undefined) return undefined;

  return {
    ...assume('unread-manifest', { file: input.nameOf(unread) }),
    supply: 'only the manifests that are deployed',
  };
}

/** Returns an assumption if a workload has differing manifests, as in `dev/` and `prod/`. Either may be deployed. */
function doubtAboutVersion(
  input: ImportInput,
  owner: DocumentNode,
  manifests: Manifests,
): Assumption | undefined {
  const rival = objectsOfKind(manifests, ...WORKLOADS).find(
    (other) => isOtherVersion(owner, other) && input.text(other.file) !== input.text(owner.file),
  );

  return (
    rival && {
      ...assume('rival-manifest', {
        workload: nameOf(owner),
        file: input.nameOf(owner.file),
        rival: input.nameOf(rival.file),
      }),
      supply: 'only the directory that is deployed',
    }
  );
}

function isOtherVersion(a: DocumentNode, b: DocumentNode): boolean {
  return dirname(a.file) !== dirname(b.file) && nameOf(a) === nameOf(b) && shareNamespace(a, b);
}

/** Finds the Kubernetes workloads. If they repeat across namespaces, reads only the first to keep host names unique. */
export function ownersOf(manifests: Manifests): { owners: DocumentNode[]; remarks: Assumption[] } {
  const hasControllers =
    objectsOfKind(manifests, 'StatefulSet', 'Deployment', 'DaemonSet').length > 0;
  // An export also lists the Pods and ReplicaSets that controllers created. Skip them, or their pods would count twice.
  const candidates = objectsOfKind(manifests, ...WORKLOADS).filter(
    (owner) => !hasControllers || !owner.get('metadata', 'ownerReferences').exists,
  );

  // A Map keeps the last entry for a key, so reversing the list keeps the first workload of each name.
  const firstByName = new Map(candidates.toReversed().map((owner) => [nameOf(owner), owner]));
  const repeats = candidates.filter(
    (owner) => !shareNamespace(owner, firstByName.get(nameOf(owner))!),
  );
  const skippedNamespaces = [...new Set(repeats.map((owner) => namespaceOf(owner)!))];
  const kept = candidates.filter((owner) => !skippedNamespaces.includes(namespaceOf(owner) ?? ''));
  const owners = [...new Map(kept.map((owner) => [nameOf(owner), owner])).values()];
  const repeatedNames = [...new Set(kept.filter((owner) => !owners.includes(owner)).map(nameOf))];
  const remarks = compact([
    skippedNamespaces.length > 0 &&
      outside(assume('other-namespaces', { namespaces: skippedNamespaces })),
    repeatedNames.length > 0 && stated(assume('repeated-workloads', { workloads: repeatedNames })),
  ]);
  return { owners, remarks };
}
