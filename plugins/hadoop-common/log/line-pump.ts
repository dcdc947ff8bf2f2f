/** `org.apache.hadoop.ha.StreamPumper`: forwards a command's output line by line. */

export class LinePump {
  private readonly decoder = new TextDecoder();
  private rest = '';

  constructor(private readonly write: (line: string) => void) {}

  readonly collect = (bytes: Uint8Array): void => {
    const lines = (this.rest + this.decoder.decode(bytes, { stream: true })).split('\n');
    this.rest = lines.pop() ?? '';
    for (const line of lines) this.write(line);
  };

  /** Flushes a last line without a newline. */
  end(): void {
    if (this.rest !== '') this.write(this.rest);
    this.rest = '';
  }
}
