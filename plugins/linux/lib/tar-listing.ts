/** The lines of `tar -tv`. */

import { formatTime } from '../../../core/plugin/index.ts';
import { formatMode } from './file-format.ts';
import type { TarMember } from './packed-files.ts';

/** Owner, group and size share a column, which stays wider once a member has needed that. */
const MIN_WIDTH = 19;

export function formatMembers(members: readonly TarMember[]): string {
  let width = MIN_WIDTH;
  let text = '';
  for (const {
    name,
    mode,
    owner = 'root',
    group = 'root',
    modifiedMs = 0,
    target,
    content,
  } of members) {
    const account = `${owner}/${group} `;
    const size = String(content.length);
    width = Math.max(width, account.length + size.length);

    const plainKind = name.endsWith('/') ? 'directory' : 'file';
    const columns = [
      formatMode({ kind: target ? 'link' : plainKind, mode }),
      account + size.padStart(width - account.length),
      formatTime(modifiedMs, '%Y-%m-%d %H:%M'),
      target ? `${name} -> ${target}` : name,
    ];
    text += `${columns.join(' ')}\n`;
  }

  return text;
}
