/** Converts what a service mounts: volumes, binds, configs and secrets. */

import { existsSync, readdirSync } from 'node:fs';
import { join, posix } from 'node:path';
import { groupBy, uniqueBy } from '../../../core/base/util/lists.ts';
import type { VolumePlan } from '../../../core/plugin/declarations/programs.ts';
import { DISK_FILES } from '../../../core/scenario/load/disk-files.ts';
import { reportBadValue } from '../../compose/keys/known.ts';
import {
  GRANT_KINDS,
  type Grant,
  type Volume,
  withoutReplaced,
} from '../../compose/keys/mounts.ts';
import type { ComposeService } from '../../compose/service.ts';
import { refuse } from './keys.ts';
import type { RemarkCode } from './remarks.ts';
import type { Conversion } from './service.ts';

const ENGINE_SOCKET = /(docker|podman|containerd)\.sock$/;
const MACHINE_PATH = /^\/($|(dev|proc|sys|run|var\/run)(\/|$)|etc\/(localtime|timezone)$)/;
const DATA_PATH =
  /^\/var\/(lib|log)\/|^(?!\/etc\/).*(data\w*|\/db|\/store|\/storage|\/logs?|\/datalog)$/;
const FILE_NAME = /\.(conf|cfg|cnf|ini|json|ya?ml|toml|xml|properties|sh|js|sql|key|pem|crt)$/;

/** @param argv the service's entrypoint and command */
export function readVolumes(
  service: ComposeService,
  argv: readonly string[],
  conversion: Conversion,
): VolumePlan[] {
  const plans = [
    ...service.volumes.map((volume) => convertVolume(volume, argv, conversion)),
    ...service.tmpfs.map((target) => ({ target: posix.resolve('/', target), isInMemory: true })),
    ...GRANT_KINDS.flatMap((kind) =>
      service.grants(kind).map((grant) => convertGrant(grant, conversion)),
    ),
  ];
  return withoutReplaced(plans.filter((plan) => plan !== undefined));
}

function convertVolume(
  volume: Volume,
  argv: readonly string[],
  conversion: Conversion,
): VolumePlan | undefined {
  const { input } = conversion.project;
  const { boundPath: source, isReadOnly, at } = volume;
  const target = posix.resolve('/', volume.target);
  const remark = (code: RemarkCode, subject = target) =>
    void conversion.remarks.push({ code, subject, at });

  if (target === '/' || (source !== undefined && !volume.source))
    return reportBadValue(input, 'a source and a target', at);
  if (volume.isInMemory) return { target, isInMemory: true };

  if (source === undefined) {
    if (volume.isManagedElsewhere) remark('fresh-data');
    if (isReadOnly) remark('ignored', 'ro');
    return { target };
  }

  if (ENGINE_SOCKET.test(source))
    return refuse(conversion, 'volumes', 'gives the service a container engine', at);
  if (MACHINE_PATH.test(source)) return remark('machine-path');

  if (!existsSync(source) && FILE_NAME.test(target)) {
    const facts = { field: 'volumes', path: volume.source! };
    return input.report('import/missing-file', facts, at);
  }

  if (isFreshData(volume, argv)) {
    if (existsSync(source)) remark('fresh-data');
    return { target };
  }
  if (!isReadOnly) remark('copied', 'volumes');
  return { target, source, isReadOnly };
}

/**
 * Whether a bind mount is a place for data, and has no files that the service needs. Docker creates a missing directory,
 * and one that has been used holds the state of an old cluster, which a test must not start from.
 */
function isFreshData({ boundPath, target, isReadOnly }: Volume, argv: readonly string[]) {
  const kind = DISK_FILES.kindOf(boundPath!);
  if (kind !== 'directory' || isReadOnly) return kind === undefined;

  const line = argv.join(' ');
  const isNamedFile = (name: string) =>
    line.includes(posix.join(target, name)) && DISK_FILES.kindOf(join(boundPath!, name)) === 'file';
  const names = listDirectory(boundPath!);
  return names.length === 0 || (DATA_PATH.test(posix.resolve(target)) && !names.some(isNamedFile));
}

/** A container often leaves its data unreadable for the user. */
function listDirectory(path: string): string[] {
  try {
    return readdirSync(path);
  } catch {
    return [];
  }
}

function convertGrant(grant: Grant, conversion: Conversion): VolumePlan | undefined {
  const { kind, source, file } = grant;
  if (!file) return refuse(conversion, kind, `takes \`${source}\` from no file`, grant.at);
  if (!existsSync(file.path)) {
    const facts = { field: kind, path: file.written };
    return conversion.project.input.report('import/missing-file', facts, file.at);
  }

  return { target: grant.target, source: file.path, isReadOnly: true };
}

/** Refuses a volume through which services could exchange data, since each host has a disk of its own. */
export function checkSharedVolumes(services: readonly ComposeService[], conversion: Conversion) {
  const mounts = services.flatMap((service) =>
    service.volumes.map((volume) => ({ service, volume, isReadOnly: volume.isReadOnly })),
  );
  const dataMounts = mounts.filter(({ volume }) =>
    volume.boundPath === undefined
      ? Boolean(volume.source)
      : !MACHINE_PATH.test(volume.boundPath) &&
        !FILE_NAME.test(volume.target) &&
        isFreshData(volume, []),
  );

  for (const sharing of groupBy(dataMounts, ({ volume }) => volume.boundPath ?? volume.source!)) {
    const [, second] = uniqueBy(sharing, ({ service }) => service);
    if (!second || sharing.every(({ isReadOnly }) => isReadOnly)) continue;
    const why = `shares \`${second.volume.source}\` between services, whereas each host has a disk of its own`;
    refuse(conversion, 'volumes', why, second.volume.at);
  }
}
