/**
 * `org.apache.zookeeper.server.SnapshotComparer`: prints the differences of two snapshots above a
 * threshold, for all layers or interactively. Times are virtual, so reading takes none.
 */

import type { CommandLine } from '../../../core/java/index.ts';
import {
  isParseException,
  JavaException,
  optionHelp,
  parseCommandLine,
  parseJavaInt,
} from '../../../core/java/index.ts';
import { JuteReader, readUnsealed, type System } from '../platform.ts';
import { fileName, filePath, javaProgram, javaTool, readFile } from './java-tool.ts';
import {
  type DeltaOptions,
  differences,
  type SizedTree,
  sizedTree,
  treeSummary,
} from './snapshot-delta.ts';

const EXIT_INVALID_INVOCATION = 2;
const SYNTAX = 'java -cp <classPath> org.apache.zookeeper.server.SnapshotComparer';
const OPTIONS = {
  '-l,--left <LEFT>': 'the first snapshot',
  '-r,--right <RIGHT>': 'the second snapshot',
  '-b,--bytes <BYTETHRESHOLD>': 'show a node if its data differs by more bytes than this',
  '-n,--nodes <NODETHRESHOLD>': 'show a node if its descendants differ by more than this',
  '-d,--debug': 'also say which nodes are left out',
  '-i,--interactive': 'ask which depth or path to show next',
};

const CHOICES = `- Press enter to move to print current depth layer;
- Type a number to jump to and print all nodes at a given depth;
- Enter an ABSOLUTE path to print the immediate subtree of a node. Path must start with '/'.
`;

export const snapshotComparerMain = javaProgram({
  name: 'SnapshotComparer',
  summary: 'Compares two ZooKeeper snapshots',
  usage: 'SnapshotComparer -l left -r right -b bytes -n nodes [-d] [-i]',
  main: (sys) => javaTool(sys, () => run(sys)),
});

async function run(sys: System): Promise<number> {
  let options: CommandLine;
  try {
    options = parseCommandLine(
      { parser: 'default', options: OPTIONS, required: ['l', 'r', 'b', 'n'] },
      sys.argv.slice(1),
    );
  } catch (error) {
    if (!isParseException(error)) throw error;
    sys.stderr.write(`${error.message}\n`);
    sys.stdout.write(`usage: ${SYNTAX}\n${optionHelp(OPTIONS)}`);
    return EXIT_INVALID_INVOCATION;
  }
  const delta: DeltaOptions = {
    bytes: parseJavaInt(options.value('b')),
    nodes: parseJavaInt(options.value('n')),
    debug: options.has('d'),
    interactive: options.has('i'),
  };
  sys.stdout.write('Successfully parsed options!\n');
  const left = load(sys, options.value('l'));
  const right = load(sys, options.value('r'));
  sys.stdout.write(`${treeSummary(left)}\n${treeSummary(right)}\n`);
  const comparison = new Comparison(sys, left, right, delta);
  await (delta.interactive ? comparison.onRequest() : comparison.throughout());
  sys.stdout.write('All layers compared.\n');
  return 0;
}

function load(sys: System, given: string): SizedTree {
  const path = filePath(given);
  const bytes = readFile(sys, path);
  const timed = <T>(what: string, work: () => T): T => {
    const began = sys.clock.monotonic();
    const result = work();
    const seconds = (sys.clock.monotonic() - began) / 1000;
    sys.stdout.write(`${what} in ${seconds.toFixed(6)} seconds\n`);
    return result;
  };
  const { tree } = timed(`Deserialized snapshot in ${fileName(path)}`, () =>
    readUnsealed(new JuteReader(bytes)),
  );
  return timed('Processed data tree', () => sizedTree(tree));
}

/** `compareTrees`. */
class Comparison {
  private readonly depths: number;

  constructor(
    private readonly sys: System,
    private readonly left: SizedTree,
    private readonly right: SizedTree,
    private readonly options: DeltaOptions,
  ) {
    this.depths = Math.max(left.layers.length, right.layers.length);
  }

  /** Compares all layers, from the root down. */
  async throughout(): Promise<void> {
    this.sayThresholds();
    for (let depth = 0; depth < this.depths; depth++) this.layer(depth);
  }

  /** @throws JavaException if the input ends before the last layer is passed */
  async onRequest(): Promise<void> {
    let depth = 0;
    while (depth < this.depths) {
      this.say(`Current depth is ${depth}\n${CHOICES}`.trimEnd());
      const input = await this.sys.stdin.readLine();
      if (input === undefined) {
        throw new JavaException('java.util.NoSuchElementException', 'No line found');
      }
      this.sayThresholds();
      if (input === '') this.layer(depth++);
      else if (input.startsWith('/')) this.below(input);
      else {
        const wanted = this.depthIn(input);
        if (wanted !== undefined && (wanted < 0 || wanted >= this.depths)) {
          this.say(`Depth must be in range [0, ${this.depths - 1}]`);
          continue;
        }
        if (wanted !== undefined) {
          depth = wanted;
          this.layer(depth);
        }
      }
      this.say('');
    }
  }

  /** The typed depth; undefined, after a message, if it is not a number. */
  private depthIn(input: string): number | undefined {
    try {
      return parseJavaInt(input);
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      const range = `Depth must be in range [0, ${this.depths - 1}]`;
      const path = "Path must be an absolute path which starts with '/'.";
      this.say(`Input ${input} is not valid. ${range}. ${path}`);
      return undefined;
    }
  }

  private layer(depth: number): void {
    this.say(`Analysis for depth ${depth}`);
    const { left, right, options } = this;
    const lines = differences(left.layers[depth] ?? [], right.layers[depth] ?? [], options);
    for (const line of lines) this.say(line);
  }

  private below(path: string): void {
    this.say(`Analysis for node ${path}`);
    const [left, right] = [this.left.byPath.get(path), this.right.byPath.get(path)];
    if (left === undefined && right === undefined) {
      return this.say(`Path ${path} is neither found in left tree nor right tree.`);
    }
    for (const line of differences(left?.children ?? [], right?.children ?? [], this.options)) {
      this.say(line);
    }
  }

  private sayThresholds(): void {
    const { bytes, nodes } = this.options;
    this.say(
      `Printing analysis for nodes difference larger than ${bytes} bytes ` +
        `or node count difference larger than ${nodes}.`,
    );
  }

  private say(text: string): void {
    this.sys.stdout.write(`${text}\n`);
  }
}
