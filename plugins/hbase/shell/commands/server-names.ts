/** `getServerNames`: users name a RegionServer by its host, by host and port, or in full. */

import type { ServerName } from '../../protocols/regions.ts';
import type { Shell } from '../command.ts';
import { rubyToString, type Value } from '../ruby/values.ts';

const FULL = /^[^,]+,\d+,\d+$/;

/** Returns the full names. Short names that match no live server are left out. */
export async function serversNamed(
  shell: Shell,
  given: readonly Value[],
): Promise<readonly ServerName[]> {
  const { liveServers } = await shell.clusterStatus();
  return given.flat().flatMap((value) => {
    const text = rubyToString(value as Value);
    if (FULL.test(text)) return [text];
    const names = liveServers.map(({ serverName }) => serverName);
    return names.filter((name) => `${name},`.startsWith(`${text},`));
  });
}
