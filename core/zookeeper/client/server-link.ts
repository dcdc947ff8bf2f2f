/** A client's TCP connection to a server. A frame above `jute.maxbuffer` closes it. */

import type { Connection } from '../../simulator/host/system.ts';
import { encodeFrame, FrameAssembler } from '../protocol/frame.ts';
import { JuteWriter } from '../protocol/jute.ts';
import type { Connector } from './connector.ts';
import type { ServerAddress } from './host-list.ts';
import type { ClientPacket } from './packets.ts';

export interface LinkHandlers {
  open(link: ServerLink): void;
  frame(bytes: Uint8Array): void;
  /** @param exception undefined if the server has closed the connection */
  lost(link: ServerLink, exception?: string): void;
}

export class ServerLink {
  readonly connection: Connection;
  readonly #output = new JuteWriter();
  #ignoresFrames = false;

  constructor(
    connector: Connector,
    readonly server: ServerAddress,
    handlers: LinkHandlers,
  ) {
    const lost = (exception?: string) => handlers.lost(this, exception);
    this.connection = connector.connect(server, lost);

    const frames = new FrameAssembler(
      {
        frame: (bytes) => {
          if (this.connection.state !== 'closed' && !this.#ignoresFrames) handlers.frame(bytes);
        },
        badLength: (length) => lost(`java.io.IOException: Packet len ${length} is out of range!`),
      },
      connector.maxReplyBytes,
    );

    this.connection.onOpen = () => handlers.open(this);
    this.connection.onData = (bytes) => frames.push(bytes);
    this.connection.onEnd = () => lost();
  }

  send(write: (output: JuteWriter) => void): void {
    this.connection.write(encodeFrame(this.#output, write));
  }

  sendPacket({ xid, type, write }: Pick<ClientPacket, 'xid' | 'type' | 'write'>): void {
    this.send((output) => {
      output.int(xid);
      output.int(type);
      write?.(output);
    });
  }

  /** Drops the frames that came together with a lost answer. */
  ignoreFrames(): void {
    this.#ignoresFrames = true;
  }

  close(): void {
    this.connection.close();
  }
}
