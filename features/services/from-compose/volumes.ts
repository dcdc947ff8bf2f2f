/** Converts what a service mounts: volumes, binds, configs and secrets. */

import { existsSync, readdirSync } from 'node:fs';
import { join, posix } from 'node:path';
import { groupBy, uniqueBy } from '../../../core/base/util/lists.ts';
import type { VolumePlan } from '../../../core/plugin/declarations/programs.ts';
import { DISK_FILES } from '../../../core/scenario/load/disk-files.ts';
import type { ComposeField } from '../../import/sources/compose-model.ts';
import {
  type ComposeVolume,
  isReadOnlyVolume,
  readVolume,
} from '../../import/sources/compose-volume.ts';
import { refuse, reportBadValue } from './keys.ts';
import type { RemarkCode } from './remarks.ts';
import type { Conversion } from './service.ts';

const ENGINE_SOCKET = /(docker|podman|containerd)\.sock$/;
const MACHINE_PATH = /^\/($|(dev|proc|sys|run|var\/run)(\/|$)|etc\/(localtime|timezone)$)/;
const DATA_PATH =
  /^\/var\/(lib|log)\/|^(?!\/etc\/).*(data\w*|\/db|\/store|\/storage|\/logs?|\/datalog)$/;
const FILE_NAME = /\.(conf|cfg|cnf|ini|json|ya?ml|toml|xml|properties|sh|js|sql|key|pem|crt)$/;

/** @param argv the service's entrypoint and command */
export function readVolumes(
  service: ComposeField,
  argv: readonly string[],
  conversion: Conversion,
): VolumePlan[] {
  const volumes = service.get('volumes').items.map((item) => convertVolume(item, argv, conversion));
  const inMemory = service.get('tmpfs').texts.map((text) => ({
    target: posix.resolve('/', text.split(':')[0]!),
    isInMemory: true,
  }));
  const granted = ['configs', 'secrets'].flatMap((kind) =>
    service.get(kind).items.map((grant) => convertGrant(kind, grant, conversion)),
  );

  // An override file replaces the mount at the same path.
  const plans = [...volumes, ...inMemory, ...granted].filter((plan) => plan !== undefined);
  return uniqueBy(plans.reverse(), ({ target }) => target).reverse();
}

interface Mount extends ComposeVolume {
  readonly isReadOnly: boolean;
}

function readMount(item: ComposeField, { model }: Conversion): Mount {
  return { ...readVolume(model, item), isReadOnly: isReadOnlyVolume(item) };
}

function convertVolume(
  item: ComposeField,
  argv: readonly string[],
  conversion: Conversion,
): VolumePlan | undefined {
  const volume = readMount(item, conversion);
  const { boundPath: source, isReadOnly } = volume;
  const target = posix.resolve('/', volume.target);
  const remark = (code: RemarkCode, subject = target) =>
    void conversion.remarks.push({ code, subject, at: item.at() });

  if (target === '/' || (source !== undefined && !volume.source))
    return reportBadValue('a source and a target', item, conversion);

  const declared = conversion.model.root.get('volumes', volume.source ?? '');
  const types = [item.get('type').text, declared.get('driver_opts', 'type').text];
  if (types.includes('tmpfs')) return { target, isInMemory: true };

  if (source === undefined) {
    const hasOwnData =
      declared.get('driver_opts').exists || (declared.get('external').text ?? 'false') !== 'false';
    if (hasOwnData) remark('fresh-data');
    if (isReadOnly) remark('ignored', 'ro');
    return { target };
  }

  if (ENGINE_SOCKET.test(source))
    return refuse(conversion, 'volumes', 'gives the service a container engine', item);
  if (MACHINE_PATH.test(source)) return remark('machine-path');

  if (!existsSync(source) && FILE_NAME.test(target)) {
    const facts = { field: 'volumes', path: volume.source! };
    return conversion.model.input.report('import/missing-file', facts, item.at());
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
function isFreshData({ boundPath, target, isReadOnly }: Mount, argv: readonly string[]) {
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

function convertGrant(
  kind: string,
  grant: ComposeField,
  conversion: Conversion,
): VolumePlan | undefined {
  const name = grant.text ?? grant.get('source').text ?? '';
  const file = conversion.model.root.get(kind, name, 'file');
  if (!file.exists) return refuse(conversion, kind, `takes \`${name}\` from no file`, grant);
  if (!existsSync(file.path)) {
    const facts = { field: kind, path: file.text! };
    return conversion.model.input.report('import/missing-file', facts, file.at());
  }

  const directory = kind === 'secrets' ? '/run/secrets' : '/';
  const target = posix.resolve(directory, grant.get('target').text ?? name);
  return { target, source: file.path, isReadOnly: true };
}

/** Refuses a volume through which services could exchange data, since each host has a disk of its own. */
export function checkSharedVolumes(services: readonly ComposeField[], conversion: Conversion) {
  const mounts = services.flatMap((service) =>
    service.get('volumes').items.map((item) => ({ service, item, ...readMount(item, conversion) })),
  );
  const dataMounts = mounts.filter((mount) =>
    mount.boundPath === undefined
      ? Boolean(mount.source)
      : !MACHINE_PATH.test(mount.boundPath) &&
        !FILE_NAME.test(mount.target) &&
        isFreshData(mount, []),
  );

  for (const sharing of groupBy(dataMounts, ({ boundPath, source }) => boundPath ?? source!)) {
    const [, second] = uniqueBy(sharing, ({ service }) => service);
    if (!second || sharing.every(({ isReadOnly }) => isReadOnly)) continue;
    const why = `shares \`${second.source}\` between services, whereas each host has a disk of its own`;
    refuse(conversion, 'volumes', why, second.item);
  }
}
