/** Links to this page that carry a scenario. */

import type { Embedded } from '../../core/report/web/embedded.ts';
import { toFragment } from './address.ts';
import { pack, withNamedFiles } from './scenario-link.ts';

/** Whether others can open a link to this page: not to a file, nor to a server on this machine. */
export function canShare({ mode }: Embedded): boolean {
  return mode !== 'ui' && location.protocol.startsWith('http');
}

/** A link to this page that carries a scenario with the files that it needs. */
export async function linkTo(
  file: string,
  files: Readonly<Record<string, string>>,
  index = 0,
): Promise<string> {
  const packed = await pack({ files: withNamedFiles(file, files), open: { file, index } });
  return new URL(toFragment({ screen: 'carried', packed }), location.href).href;
}
