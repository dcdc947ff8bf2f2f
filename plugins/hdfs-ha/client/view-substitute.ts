/** An import replaces ViewFS with one nameservice. This limits that substitute to the paths that it really serves. */

import type { ClusterPlan, System } from '../../../core/plugin/index.ts';
import { plannedKeys } from '../../hadoop-common/api.ts';
import { HDFS_FILES } from '../keys/index.ts';
import { fileSystemOf } from '../path-option.ts';
import { clientHostOf } from '../placement.ts';
import { mountedUri, mountPoints } from './mount-table.ts';
import { refuseViewFs } from './view-fs.ts';

type Keys = { get(name: string): string | undefined };
type Request = { src?: string; dst?: string; path?: string };

/** Other calls need an existing path. */
const CREATING_CALLS: readonly PropertyKey[] = ['create', 'mkdirs', 'rename'];

interface ReplacedView {
  readonly uri: string;
  /** The URI behind a path. Undefined if it is not mounted. */
  resolve(path: string): string | undefined;
  /** Whether the path is mounted from the substitute. */
  serves(path: string): boolean;
}

/** The property in which an import keeps the ViewFS URI that it replaced with this file system. */
export function replacedViewKey(substitute: string): string {
  return `fs.viewfs.replaced-by.${substitute.replace('hdfs://', '')}`;
}

/** Undefined unless `fs.defaultFS` substitutes for ViewFS. */
export function replacedView(keys: Keys): ReplacedView | undefined {
  const substitute = keys.get('fs.defaultFS') ?? '';
  const uri = keys.get(replacedViewKey(substitute));
  if (uri === undefined) return undefined;
  const original = { get: (name: string) => (name === 'fs.defaultFS' ? uri : keys.get(name)) };
  const resolve = (path: string) => mountedUri(path, original);
  return { uri, resolve, serves: (path) => fileSystemOf(resolve(path) ?? '') === substitute };
}

/** Moves a generated workload's path below a mount point, if it could not be written otherwise. */
export function writablePath(path: string, cluster: ClusterPlan): string {
  const client = clientHostOf(cluster);
  const view = replacedView(plannedKeys(client, HDFS_FILES));
  if (!view) return path;
  const mounted = mountPoints(client, view.uri).map((point) => point + path);
  return [path, ...mounted].find(view.serves) ?? path;
}

/**
 * Returns a proxy that rejects, as not modelled, what could succeed only on the substitute: any call for a path that
 * is mounted from another file system, and creating a path that is not mounted.
 */
export function guardMounts<P extends object>(namenode: P, sys: System, keys: Keys): P {
  const view = replacedView(keys);
  if (!view) return namenode;

  return new Proxy(namenode, {
    get(target, name) {
      const call: unknown = Reflect.get(target, name);
      if (typeof call !== 'function') return call;

      const isRejected = (path: string | undefined) =>
        path && (view.resolve(path) ? !view.serves(path) : CREATING_CALLS.includes(name));

      return async (request?: Request, ...rest: unknown[]) => {
        if ([request?.src, request?.dst, request?.path].some(isRejected))
          refuseViewFs(sys, 'viewfs');
        return call(request, ...rest);
      };
    },
  });
}
