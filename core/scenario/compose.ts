/**
 * `compose:` of a cluster file. A reader outside of core describes the Compose project as a cluster, and the file that
 * names it extends that.
 */

import type { ComposedProgram } from '../plugin/declarations/containers.ts';
import type { MapNode, ScalarNode, SourceNode } from '../plugin/values/source.ts';
import type { ComposePlan } from './cluster-model.ts';
import { syntheticSpan, toSourceNode } from './load/plain.ts';
import type { SourceProblems } from './source.ts';
import { mergeClusters } from './validate/merge.ts';
import { entryOf } from './validate/shape.ts';

const COMPOSE_KEY = /^["']?(services|include)["']?\s*:/m;
const OWN_KEY = /^["']?(timeline|cluster|steps|hosts|extends|source|compose|programs)["']?\s*:/m;

export interface ComposeRequest {
  /** Compose files, or one directory. Each is relative to the file in which it is written. */
  readonly paths: readonly ScalarNode[];
  /** The user's settings, merged over the chain of `extends`. */
  readonly additions: MapNode;
}

export interface ComposeCluster {
  /** `programs`, `hosts` and the other keys of a cluster file, with places in the user's files. */
  readonly root: MapNode;
  /** The steps that start the services in the order of `depends_on`. */
  readonly startSteps: SourceNode;
  /** By program. */
  readonly images: ReadonlyMap<string, ComposedImage>;
  readonly plan: ComposePlan;
  /** The text of each file that a place names. */
  readonly sources: ReadonlyMap<string, string>;
}

export interface ComposedImage {
  /** Where to look if no container engine has the image. */
  readonly path: string;
  readonly compose: ComposedProgram;
}

/** @throws QuorateError if the project is invalid and the problem has no place */
export type ComposeReader = (request: ComposeRequest) => Promise<ComposeCluster | SourceProblems>;

/** @param maps the file with `compose:`, then those that extend it */
export function mergeAdditions(maps: readonly MapNode[]): MapNode {
  return maps.reduce(mergeClusters);
}

export function composePaths(cluster: MapNode): ScalarNode[] | undefined {
  const { value } = entryOf(cluster, 'compose')!;
  const items = value.kind === 'list' ? value.items : [value];
  const paths = items.filter((item) => item.kind === 'scalar').filter(({ text }) => text !== '');
  return paths.length > 0 && paths.length === items.length ? paths : undefined;
}

/** A Compose file stands for a cluster that names it. Its YAML may have tags and merge keys, so only its text is searched. */
export function clusterOfComposeFile(file: string, text: string): MapNode | undefined {
  if (!COMPOSE_KEY.test(text) || OWN_KEY.test(text)) return undefined;
  const compose = file.slice(file.lastIndexOf('/') + 1);
  return toSourceNode({ compose }, syntheticSpan(file)) as MapNode;
}
