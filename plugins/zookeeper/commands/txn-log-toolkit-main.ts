/** `org.apache.zookeeper.server.persistence.TxnLogToolkit`: prints, repairs or cuts a log. */

import type { CommandLine } from '../../../core/java/index.ts';
import {
  isParseException,
  JavaException,
  optionHelp,
  parseCommandLine,
} from '../../../core/java/index.ts';
import { resolvePath } from '../../linux/door.ts';
import {
  adler32,
  isSound,
  JuteReader,
  JuteWriter,
  LOG_MAGIC,
  readEndOfRecord,
  readLogHeader,
  readRecord,
  type System,
  writeLogHeader,
  writeRecord,
} from '../platform.ts';
import {
  createFile,
  exists,
  fileName,
  filePath,
  javaProgram,
  javaTool,
  readFile,
  Words,
} from './java-tool.ts';
import { chop, decodedLong, headerText } from './log-chopper.ts';
import { txnText } from './txn-text.ts';

const SYNTAX = 'TxnLogToolkit [-dhrvc] <txn_log_file_name> (-z <zxid>)';
const OPTIONS = {
  '-h,--help': 'show this text',
  '-r,--recover': 'write a copy of the log with mended checksums',
  '-v,--verbose': 'with -r: show sound records too',
  '-d,--dump': 'show every record; the default',
  '-y,--yes': 'with -r: do not ask',
  '-c,--chop': 'write a copy of the log that ends at -z',
  '-z,--zxid <arg>': 'the last zxid that -c keeps',
};

/** `TxnLogToolkitException`: a message for stderr, and the exit code. */
class Refusal extends Error {
  constructor(
    readonly exitCode: number,
    message: string,
  ) {
    super(message);
    this.name = 'Refusal';
  }
}

export const txnLogToolkitMain = javaProgram({
  name: 'TxnLogToolkit',
  summary: 'Prints, repairs or truncates a ZooKeeper transaction log',
  usage: SYNTAX,
  main: (sys) => javaTool(sys, () => run(sys)),
});

async function run(sys: System): Promise<number> {
  const help = (code: number): number => {
    sys.stdout.write(`usage: ${SYNTAX}\n${optionHelp(OPTIONS)}`);
    return code;
  };
  try {
    const options = parseCommandLine({ parser: 'default', options: OPTIONS }, sys.argv.slice(1));
    const [given] = options.args;
    if (options.has('h')) return help(0);
    if (given === undefined) return help(1);
    await handle(sys, filePath(given), options);
    return 0;
  } catch (error) {
    if (isParseException(error)) {
      sys.stderr.write(`${error.message}\n\n`);
      return help(1);
    }
    if (!(error instanceof Refusal)) throw error;
    sys.stderr.write(`${error.message}\n`);
    return error.exitCode;
  }
}

async function handle(sys: System, path: string, options: CommandLine): Promise<void> {
  if (!exists(sys, path)) {
    throw new Refusal(1, `File doesn't exist or not readable: ${path}`);
  }
  const zxid = options.get('z');
  if (options.has('c') && zxid !== undefined) return chop(sys, path, decodedLong(zxid));
  const recovery = options.has('r') ? openRecovery(sys, path, options.has('y')) : undefined;
  await dump(sys, path, options.has('v'), recovery);
  if (recovery === undefined) return;
  sys.stdout.write(
    `Recovery file ${recovery.path} has been written with ${recovery.fixed} fixed CRC error(s)\n`,
  );
}

/** `dump`. @throws Refusal */
async function dump(
  sys: System,
  path: string,
  verbose: boolean,
  recovery: Recovery | undefined,
): Promise<void> {
  const input = new JuteReader(readFile(sys, path));
  const header = readLogHeader(input);
  if (header.magic !== LOG_MAGIC) {
    throw new Refusal(2, `Invalid magic number for ${fileName(path)}`);
  }
  sys.stdout.write(headerText(header));
  recovery?.write((output) => writeLogHeader(output, header));
  let count = 0;
  for (let record = readRecord(input); record !== undefined; record = readRecord(input)) {
    const { bytes } = record;
    if (bytes === null) throw nullRecord();
    let { checksum } = record;
    if (!isSound(checksum, bytes)) {
      if (recovery === undefined) sys.stdout.write(`CRC ERROR - ${txnText(bytes)}`);
      else if (await recovery.mend(bytes)) checksum = BigInt(adler32(bytes));
    }
    if (recovery === undefined || verbose) sys.stdout.write(txnText(bytes));
    if (!readEndOfRecord(input)) throw new Refusal(1, 'Last transaction was partial.');
    recovery?.write((output) => writeRecord(output, bytes, checksum));
    count++;
  }
  sys.stdout.write(`EOF reached after ${count} txns.\n`);
}

function nullRecord(): JavaException {
  const text = 'Cannot read the array length because "bytes" is null';
  return new JavaException('java.lang.NullPointerException', text);
}

/** @throws Refusal if the file already exists */
function openRecovery(sys: System, path: string, force: boolean): Recovery {
  const target = `${path}.fixed`;
  if (exists(sys, target)) {
    throw new Refusal(1, `Recovery file ${target} already exists or not writable`);
  }
  readFile(sys, path);
  createFile(sys, target);
  return new Recovery(sys, target, force);
}

/** The repaired log, without the preallocated zeros of the real one. */
class Recovery {
  fixed = 0;
  private readonly answers: Words;
  private readonly output = new JuteWriter();

  constructor(
    private readonly sys: System,
    readonly path: string,
    private readonly force: boolean,
  ) {
    this.answers = new Words(sys);
  }

  write(put: (output: JuteWriter) => void): void {
    put(this.output);
    this.sys.disk.append(resolvePath(this.sys.cwd, this.path), this.output.take());
  }

  /** Whether to repair a wrong checksum. @throws Refusal if the user aborts */
  async mend(bytes: Uint8Array): Promise<boolean> {
    this.sys.stdout.write(`CRC ${this.force ? 'FIXED' : 'ERROR'} - ${txnText(bytes)}`);
    const agreed = this.force || (await this.ask());
    if (agreed) this.fixed++;
    return agreed;
  }

  private async ask(): Promise<boolean> {
    for (;;) {
      this.sys.stdout.write('Would you like to fix it (Yes/No/Abort) ? ');
      const answer = (await this.answers.next()).charAt(0).toUpperCase();
      if (answer === 'A') throw new Refusal(0, 'Recovery aborted.');
      if (answer === 'Y' || answer === 'N') return answer === 'Y';
    }
  }
}
