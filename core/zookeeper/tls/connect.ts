/** Opens TLS connections as a client. */

import { concatBytes } from '../../simulator/host/process/streams.ts';
import type { SocketConnectOptions, System } from '../../simulator/host/system.ts';
import type { Certificate } from './certificate.ts';
import { decodeChain, encodeMessage, readMessage } from './messages.ts';
import { SecureConnection } from './secure-connection.ts';
import type { TlsSettings } from './tls-settings.ts';

export function connectSecurely(
  sys: System,
  settings: TlsSettings,
  { host, port }: { readonly host: string; readonly port: number },
  options: SocketConnectOptions = {},
): SecureConnection {
  const role = { context: () => settings.get(), nowMs: () => sys.clock.wall(), host };
  return new SecureConnection(sys.net.connect(host, port, options), role);
}

/** Fetches a server's certificate chain unverified: empty for a non-TLS server, an error message if unreachable. */
export function fetchChain(
  sys: System,
  { host, port }: { readonly host: string; readonly port: number },
): Promise<readonly Certificate[] | string> {
  return sys.promise((resolve) => {
    const tcp = sys.net.connect(host, port);
    let bytes: Uint8Array = new Uint8Array();

    const end = (result: readonly Certificate[] | string) => {
      tcp.close();
      resolve(result);
    };

    tcp.onOpen = () => tcp.write(encodeMessage({ hello: 'TLSv1.2' }));
    tcp.onData = (more) => {
      bytes = concatBytes([bytes, more]);
      const read = readMessage(bytes);
      if (read === 'plain') end([]);
      else if (read) end(decodeChain(read.message?.chain ?? []));
    };
    tcp.onEnd = () => end([]);
    tcp.onError = (error) => end(error.message);
  });
}
