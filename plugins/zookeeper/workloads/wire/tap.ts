/** A System whose connections write all traffic to the trace. The client is unaware of it. */

import type { Connection, Network, System } from '../../../../core/plugin/index.ts';
import { ClientWire } from './client-wire.ts';

/** @returns the same System, but with all new connections tapped */
export function withTracedConnections(sys: System): System {
  let connections = 0;
  const connect: Network['connect'] = (host, port, options) => {
    const wire = new ClientWire(sys, ++connections);
    return tapConnection(sys.net.connect(host, port, options), wire);
  };
  return withOverrides(sys, { net: withOverrides(sys.net, { connect }) });
}

function tapConnection(tcp: Connection, wire: ClientWire): Connection {
  const tap: Pick<Connection, 'onData' | 'write'> = {
    onData: undefined,
    write(bytes: Uint8Array) {
      wire.requests.push(bytes);
      tcp.write(bytes);
    },
  };
  tcp.onData = (bytes) => {
    wire.replies.push(bytes);
    tap.onData?.(bytes);
  };
  return withOverrides(tcp, tap);
}

/** A view of `target` in which the properties of `overrides` replace its own, for reads and writes. */
function withOverrides<T extends object>(target: T, overrides: Partial<T>): T {
  const ownerOf = (key: PropertyKey) => (Object.hasOwn(overrides, key) ? overrides : target);
  return new Proxy(target, {
    get(_, key) {
      const value: unknown = Reflect.get(ownerOf(key), key);
      return typeof value === 'function' ? value.bind(target) : value;
    },
    set: (_, key, value) => Reflect.set(ownerOf(key), key, value),
  });
}
