/** Reads an item of a Compose service's `volumes`, in its short or its long syntax. */

import { join, resolve } from 'node:path';
import type { ComposeField, ComposeModel } from './compose-model.ts';

/** One of the parts of `SOURCE:TARGET:MODE`. The first may begin with a Windows drive letter and its colon. */
const VOLUME_PART = /(?:^[A-Za-z]:(?=[\\/].*:\/))?[^:]+/g;
const HOST_PATH = /^([./~]|.:)/;

export interface ComposeVolume {
  readonly target: string;
  /** The name of a named volume, or the path of a bind mount as it is written. */
  readonly source?: string;
  /** The user's file or directory: of a bind mount, or of a named volume that `driver_opts` binds. */
  readonly boundPath?: string;
}

export function readVolume(model: ComposeModel, volume: ComposeField): ComposeVolume {
  const parts = volume.text?.match(VOLUME_PART) ?? [];
  const [source = '', target] = volume.isMap
    ? [volume.get('source').text, volume.get('target').text]
    : parts;
  if (target === undefined) return { target: source };

  const facts = { target, source };
  const isBind = volume.isMap ? volume.get('type').text === 'bind' : HOST_PATH.test(source);
  if (isBind)
    return { ...facts, boundPath: resolve(volume.scope.directory, source.replaceAll('\\', '/')) };

  const options = model.root.get('volumes', source, 'driver_opts');
  if (!options.get('o').text?.includes('bind') || !options.get('device').exists) return facts;

  const subpath = volume.get('volume', 'subpath').text ?? '';
  return { ...facts, boundPath: join(options.get('device').path, subpath) };
}

export function isInMemory(model: ComposeModel, volume: ComposeField): boolean {
  const { source = '' } = readVolume(model, volume);
  const types = [volume.get('type'), model.root.get('volumes', source, 'driver_opts', 'type')];
  return types.some(({ text }) => text === 'tmpfs');
}

export function isReadOnlyVolume(
  volume: ComposeField,
  reading: 'text' | 'optionalText' = 'text',
): boolean {
  const [, , modes = ''] = volume.text?.match(VOLUME_PART) ?? [];
  return modes.split(',').includes('ro') || volume.get('read_only')[reading] === 'true';
}
