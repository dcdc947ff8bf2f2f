/**
 * Runs the real jq, compiled to WebAssembly, on a simulated host. The package's own loader is not used, since it reads
 * the real clock, trims the output and has no files. This is the system that jq's C library sees instead.
 */

import { type System, SystemError } from '../../../core/plugin/index.ts';
import { packagedWasm } from '../../../core/plugin/internal.ts';
import { isUtc } from '../date/zones.ts';
import { NotModelled } from '../lib/errors.ts';
import { resolvePath } from '../lib/paths.ts';
import { Memory, type WasmMemory } from './memory.ts';
import { parseTime, readBrokenDownTime, writeBrokenDownTime } from './time.ts';

export interface JqResult {
  readonly code: number;
  readonly output: readonly { readonly descriptor: number; readonly bytes: Uint8Array }[];
  /** The contents of the files and of the standard input that jq has opened. */
  readonly inputs: readonly Uint8Array[];
}

/** The build has minified the names of exports and imports, so they hold for the pinned version only. */
interface Exports {
  readonly F: WasmMemory;
  /** Runs the static constructors. */
  readonly G: () => void;
  readonly H: (argc: number, argv: number) => number;
  /** Allocates on the stack. */
  readonly K: (bytes: number) => number;
}

interface OpenFile {
  readonly content: Uint8Array;
  offset: number;
}

/** The numbers of WASI. */
const ERRNO = {
  EACCES: 2,
  EINVAL: 28,
  EIO: 29,
  EISDIR: 31,
  ENOENT: 44,
  ENOTDIR: 54,
  ENOTTY: 59,
  ESPIPE: 70,
};
const MODE = { file: 0o100644, directory: 0o40755 };
const FILE_TYPE_REGULAR = 4;
const FIRST_FILE = 3;
/** Low enough that an endless filter reaches it before the watchdog ends the run. */
const MAX_WRITES = 400_000;
const MAX_OUTPUT_BYTES = 64 * 2 ** 20;
const MAX_ARGUMENT_BYTES = 512 * 2 ** 10;

/** Unwinds jq's stack. */
class Stop {
  constructor(readonly reason: number | 'needs input') {}
}

/**
 * jq cannot wait, so without `stdin` it stops at its first read. The caller can then run it again.
 * @throws NotModelled
 */
export function runJq(
  sys: System,
  args: readonly string[],
  stdin?: Uint8Array,
): JqResult | 'needs input' {
  const sandbox = new Sandbox(sys, stdin);
  const code = sandbox.run(['jq', ...args]);
  return code === 'needs input' ? code : { code, output: sandbox.output, inputs: sandbox.inputs };
}

class Sandbox {
  readonly output: JqResult['output'][number][] = [];
  readonly inputs: Uint8Array[] = [];
  private readonly files = new Map<number, OpenFile>();
  private readonly exports: Exports;
  private readonly memory: Memory;
  private outputBytes = 0;

  constructor(
    private readonly sys: System,
    stdin: Uint8Array | undefined,
  ) {
    const instantiate = packagedWasm('jq-wasm/jq.wasm');
    if (!instantiate) throw new NotModelled('this program in a browser');

    this.exports = instantiate({ a: this.imports() }) as Exports;
    this.memory = new Memory(this.exports.F);
    if (stdin) this.addFile(0, stdin);
  }

  run(argv: readonly string[]): Stop['reason'] {
    const { G: initialize, H: main, K: allocate } = this.exports;
    const size = Memory.sizeOfStrings(argv);
    if (size > MAX_ARGUMENT_BYTES) throw new NotModelled('arguments of this length');

    try {
      initialize();
      const pointers = allocate(4 * (argv.length + 1));
      this.memory.setStrings(argv, pointers, allocate(size));
      this.memory.setInt(pointers + 4 * argv.length, 0);
      return main(argv.length, pointers);
    } catch (error) {
      if (error instanceof Stop) return error.reason;
      const isTrap = error instanceof RangeError || (error as Error).name === 'RuntimeError';
      throw isTrap ? new NotModelled('a filter that exhausts the stack or the memory') : error;
    }
  }

  private imports(): object {
    const exit = (code: number) => {
      throw new Stop(code & 0xff);
    };
    const crash = () => {
      throw new NotModelled('a filter that crashes jq');
    };

    return {
      a: crash, // assert
      b: exit,
      c: () => 0, // close
      d: this.write,
      e: () => 0, // fcntl
      f: this.open,
      g: () => this.sys.clock.wall(),
      h: this.read,
      i: () => -ERRNO.ENOTTY, // ioctl
      j: this.environment,
      k: (bytes: number) => this.memory.growTo(bytes),
      l: this.environmentSize,
      m: () => -ERRNO.EINVAL, // readlink
      n: this.workingDirectory,
      o: crash, // a signal handler
      p: exit,
      q: () => {}, // the end of the runtime
      r: (seconds: bigint, to: number) => writeBrokenDownTime(this.memory, to, Number(seconds)),
      s: this.localTime,
      t: this.makeLocalTime,
      u: (from: number) => readBrokenDownTime(this.memory, from),
      v: this.zone,
      w: (text: number, format: number, to: number) => parseTime(this.memory, text, format, to),
      x: () => ERRNO.ESPIPE, // seek
      y: this.describeDescriptor,
      z: this.hashSeed,
      A: this.stat, // lstat
      B: (_: number, path: number, to: number) => this.stat(path, to),
      C: this.stat,
      D: (_: number, to: number) => this.writeMode(to, MODE.file),
      E: crash, // abort
    };
  }

  // --- files -------------------------------------------------------------------------------

  private addFile(descriptor: number, content: Uint8Array): number {
    this.files.set(descriptor, { content, offset: 0 });
    this.inputs.push(content);
    return descriptor;
  }

  private readonly open = (_directory: number, name: number): number => {
    const path = resolvePath(this.sys.cwd, this.memory.string(name));
    if (path === '/dev/stdin') return 0;

    const descriptor = FIRST_FILE + this.files.size;
    if (path === '/dev/null') return this.addFile(descriptor, new Uint8Array(0));
    return withErrno(() => this.addFile(descriptor, this.sys.disk.read(path)));
  };

  private readonly stat = (name: number, to: number): number => {
    const path = resolvePath(this.sys.cwd, this.memory.string(name));
    return withErrno(() => this.writeMode(to, MODE[this.sys.disk.stat(path).kind]));
  };

  private writeMode(stat: number, mode: number): number {
    this.memory.setInt(stat + 4, mode);
    return 0;
  }

  private readonly describeDescriptor = (_descriptor: number, to: number): number => {
    this.memory.bytes(to, 24).fill(0)[0] = FILE_TYPE_REGULAR;
    return 0;
  };

  private readonly read = (descriptor: number, vectors: number, count: number, done: number) => {
    const file = this.files.get(descriptor);
    if (!file) throw new Stop('needs input');

    const start = file.offset;
    for (const buffer of this.memory.buffers(vectors, count)) {
      const part = file.content.subarray(file.offset, file.offset + buffer.length);
      buffer.set(part);
      file.offset += part.length;
    }
    this.memory.setInt(done, file.offset - start);
    return 0;
  };

  private readonly write = (descriptor: number, vectors: number, count: number, done: number) => {
    const before = this.outputBytes;
    for (const buffer of this.memory.buffers(vectors, count)) {
      if (buffer.length > 0) this.output.push({ descriptor, bytes: buffer.slice() });
      this.outputBytes += buffer.length;
    }
    const isTooMuch = this.output.length > MAX_WRITES || this.outputBytes > MAX_OUTPUT_BYTES;
    if (isTooMuch) throw new NotModelled('this much output');

    this.memory.setInt(done, this.outputBytes - before);
    return 0;
  };

  // --- the process -------------------------------------------------------------------------

  private readonly workingDirectory = (to: number): number =>
    this.memory.setString(to, this.sys.cwd);

  private get variables(): string[] {
    return [...this.sys.env].map(([name, value]) => `${name}=${value}`);
  }

  private readonly environmentSize = (count: number, size: number): number => {
    this.memory.setInt(count, this.variables.length);
    this.memory.setInt(size, Memory.sizeOfStrings(this.variables));
    return 0;
  };

  private readonly environment = (pointers: number, texts: number): number => {
    this.memory.setStrings(this.variables, pointers, texts);
    return 0;
  };

  /** jq only seeds its hash tables with these, which has no effect on its output. */
  private readonly hashSeed = (to: number, length: number): number => {
    this.memory.bytes(to, length).fill(1);
    return 0;
  };

  // --- time --------------------------------------------------------------------------------

  private readonly zone = (offset: number, hasSummer: number, winter: number, summer: number) => {
    this.memory.setInt(offset, 0);
    this.memory.setInt(hasSummer, 0);
    this.memory.setString(winter, 'UTC');
    this.memory.setString(summer, 'UTC');
  };

  private readonly localTime = (seconds: bigint, to: number): void => {
    this.expectUtc();
    writeBrokenDownTime(this.memory, to, Number(seconds));
  };

  private readonly makeLocalTime = (from: number): bigint => {
    this.expectUtc();
    return readBrokenDownTime(this.memory, from);
  };

  private expectUtc(): void {
    if (!isUtc(this.sys.env.get('TZ'))) throw new NotModelled('local time with TZ');
  }
}

/** The result of a system call, or its negative errno. */
function withErrno(call: () => number): number {
  try {
    return call();
  } catch (error) {
    if (!(error instanceof SystemError)) throw error;
    if (!(error.code in ERRNO)) throw new NotModelled(`the error ${error.code}`);
    return -ERRNO[error.code as keyof typeof ERRNO];
  }
}
