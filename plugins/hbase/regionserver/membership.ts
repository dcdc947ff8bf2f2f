/** A decommissioned RegionServer is out until it is recommissioned, or starts again and so gets a new name. */

import type { HostPlan } from '../../../core/plugin/index.ts';
import { isNamed } from '../../../core/plugin/internal.ts';
import { serverAddress } from '../protocols/names.ts';
import { defineMembership, type EventWith } from '../trace.ts';

export const membership = defineMembership({
  returnsByStart: true,
  on: {
    'hbase/server-decommissioned': (event, host) => (isAbout(event, host) ? false : undefined),
    'hbase/server-recommissioned': (event, host) => (isAbout(event, host) ? true : undefined),
    'process/started': (event, { name }) =>
      event.process === 'HRegionServer' && event.host === name ? true : undefined,
  },
  hostOf: { 'process/started': ({ host }) => host },
});

function isAbout({ data }: EventWith<'server'>, host: HostPlan): boolean {
  return isNamed(host, serverAddress(String(data.server)).host);
}
