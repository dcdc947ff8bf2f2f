/**
 * Exposes a server's znodes and sessions to probes, read-only. Probes read these views between
 * simulation events, even while the server is not serving.
 */

import type { System, TraceValue } from '../../simulator/host/system.ts';
import { hexId } from '../../stdlib/java/index.ts';
import type { Database } from '../storage/database.ts';
import type { ConnectedClients } from './connected-clients.ts';

export function exposeViews(sys: System, db: Database, clients: ConnectedClients): void {
  sys.expose('znode', (path) => znodeView(db, clients, path));
  sys.expose('sessions', () => sessionsView(db, clients));
}

/** Describes a znode. `exists` is false if the znode is missing. `zxid` is the server's last applied zxid. */
function znodeView(db: Database, clients: ConnectedClients, path: string): TraceValue {
  const serving = clients.server !== undefined;
  const mode = clients.server?.mode ?? null;
  const node = db.tree.get(path);
  const common = { path, serving, mode, zxid: db.lastZxid, exists: node !== undefined };
  if (node === undefined) return common;
  return {
    ...common,
    ...node.clientStat(),
    data: node.data,
    acl: node.acl.map(({ perms, scheme, id }) => ({ perms, scheme, id })),
    children: node.children().toSorted(),
  };
}

function sessionsView(db: Database, clients: ConnectedClients): TraceValue {
  const connected = new Set([...clients.connections].map(({ session }) => session));
  return {
    serving: clients.server !== undefined,
    sessions: [...db.sessions].map(([session, timeoutMs]) => ({
      session,
      name: hexId(session),
      timeoutMs,
      connectedHere: connected.has(session),
      ephemerals: [...db.tree.ephemeralsOf(session).list()],
    })),
  };
}
