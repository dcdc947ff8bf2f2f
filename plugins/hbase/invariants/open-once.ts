/** Invariant: a region is writable on at most one server. A fenced server may still believe that it has the region. */

import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant } from '../trace.ts';

interface OpenRegion {
  readonly process: string;
  readonly server: string;
  /** The sequence id with which the region opened. */
  readonly seq: number;
}

interface State {
  readonly regions: Map<string, OpenRegion>;
  /** `host pid` -> the name of the server. */
  readonly servers: Map<string, string>;
  /** Servers that are fenced or have exited, and so cannot write. */
  readonly harmless: Set<string>;
}

export const openOnce = defineInvariant({
  summary: 'only one server accepts writes for a region',
  start: (): State => ({ regions: new Map(), servers: new Map(), harmless: new Set() }),
  on: {
    'region-opened': ({ regions, servers, harmless }, { host, pid, data }, fail) => {
      const region = String(data.region);
      const server = String(data.server);
      const old = regions.get(region);
      if (old && old.server !== server && !harmless.has(old.server)) {
        fail(
          msg`[region-opens-still] region ${region} opens on ${server}, and is still open on ${old.server}`,
        );
      }
      const process = `${host} ${pid}`;
      servers.set(process, server);
      regions.set(region, { process, server, seq: Number(data.seq) });
    },
    'region-closed': ({ regions }, { data }) => {
      if (regions.get(String(data.region))?.server === data.server) {
        regions.delete(String(data.region));
      }
    },
    'server-fenced': ({ harmless }, { data }) => void harmless.add(String(data.server)),
    'process/exited': ({ servers, harmless }, { host, pid }) => {
      const server = servers.get(`${host} ${pid}`);
      if (server !== undefined) harmless.add(server);
    },
    // Tolerate a late acknowledgement from a paused server if the new server has already replayed that edit.
    'edit-acknowledged': ({ regions }, { host, pid, data }, fail) => {
      const opened = regions.get(String(data.region));
      if (!opened || opened.process === `${host} ${pid}` || Number(data.seq) < opened.seq) return;
      fail(
        msg`[accepts-write-open] ${host} accepts a write for ${data.region}, which is open on ${opened.server}`,
      );
    },
  },
});
