/** The first and last messages of a command and its descendants, wherever they were redirected. */

const MAX_WRITES = 40;
/** A tool may follow its error with a long help text. */
const FIRST_WRITES = 8;
const MAX_OUTPUT_LENGTH = 16_384;

const utf8 = new TextDecoder();

type Write = string | Uint8Array;

export class CommandOutput {
  private readonly writes = { stdout: [] as Write[], stderr: [] as Write[] };

  add(stream: 'stdout' | 'stderr', data: Write): void {
    if (this.writes[stream].push(data) > MAX_WRITES) this.writes[stream].splice(FIRST_WRITES, 1);
  }

  get text(): string {
    const { stdout, stderr } = this.writes;
    const decode = (data: Write) =>
      typeof data === 'string' ? data : utf8.decode(data.subarray(-MAX_OUTPUT_LENGTH));
    return (stderr.length > 0 ? stderr : stdout).map(decode).join('').slice(-MAX_OUTPUT_LENGTH);
  }
}
