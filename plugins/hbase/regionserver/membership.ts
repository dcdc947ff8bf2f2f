/** A decommissioned RegionServer is out until it is recommissioned, or starts again and so gets a new name. */

import type { HostPlan, TraceEvent } from '../../../core/plugin/index.ts';
import { isNamed, type Membership } from '../../../core/plugin/internal.ts';
import { serverAddress } from '../protocols/names.ts';

export const membership: Membership = {
  returnsByStart: true,
  on: {
    'hbase/server-decommissioned': (event, host) => (isAbout(event, host) ? false : undefined),
    'hbase/server-recommissioned': (event, host) => (isAbout(event, host) ? true : undefined),
    'process/started': (event, { name }) =>
      event.process === 'HRegionServer' && event.host === name ? true : undefined,
  },
  hostOf: { 'process/started': ({ host }) => host },
};

function isAbout({ data }: TraceEvent, host: HostPlan): boolean {
  return isNamed(host, serverAddress(String(data.server)).host);
}
