/** Refuses to copy a bound directory that is too large, such as a library of media. */

import { lstatSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { QuorateError } from '../../../../core/base/errors/quorate-error.ts';
import { displayPath } from '../../../../core/base/util/paths.ts';
import type { ServiceSettings } from '../../../../core/plugin/declarations/containers.ts';
import { entriesOf } from '../../../machine/images/root-paths.ts';

const LIMITS = { gibibytes: 2, files: 200_000 };

/** @throws QuorateError services/bind-too-large */
export function checkCopiedSizes(service: ServiceSettings | undefined): void {
  for (const { source, target, isReadOnly, store } of service?.volumes ?? []) {
    if (source === undefined || (isReadOnly && !store) || fitsLimits(source)) continue;

    const path = displayPath(process.cwd(), source);
    throw new QuorateError('services/bind-too-large', {
      name: service!.name,
      path,
      target,
      ...LIMITS,
    });
  }
}

function fitsLimits(root: string): boolean {
  const paths = [realpathSync(root)];
  let bytes = 0;
  for (const path of paths) {
    const status = lstatSync(path, { throwIfNoEntry: false });
    bytes += status?.size ?? 0;
    if (status?.isDirectory()) for (const { name } of entriesOf(path)) paths.push(join(path, name));
    if (bytes > LIMITS.gibibytes * 2 ** 30 || paths.length > LIMITS.files) return false;
  }
  return true;
}
