/** Creates links to this page that contain a scenario. */

import type { PageData } from '../../report/web/embedded.ts';
import { toFragment } from './address.ts';
import { collectReferencedFiles, packScenario } from './scenario-link.ts';

/** False for a local file and for `quorate ui`, whose links other people cannot open. */
export function canShare({ mode }: PageData): boolean {
  return mode !== 'ui' && location.protocol.startsWith('http');
}

/** Returns a link that contains a scenario and the files that it refers to. */
export async function createShareLink(
  file: string,
  files: Readonly<Record<string, string>>,
  index = 0,
): Promise<string> {
  const packed = await packScenario({
    files: collectReferencedFiles(file, files),
    open: { file, index },
  });
  return new URL(toFragment({ screen: 'carried', packed }), location.href).href;
}
