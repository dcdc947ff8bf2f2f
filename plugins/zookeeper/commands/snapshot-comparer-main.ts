/**
 * `zkSnapshotComparer.sh`: compares two snapshots by the size of each subtree, in bytes and descendants.
 * A node is printed if either number differs by more than its threshold. Nodes are printed by depth, or
 * in the order that the user chooses. Reading takes no virtual time.
 */

import type { CommandLine } from '../../../core/stdlib/java/index.ts';
import {
  isParseException,
  JavaException,
  javaInt,
  optionHelp,
  parseCommandLine,
  parseJavaInt,
} from '../../../core/stdlib/java/index.ts';
import { JuteReader, readUnsealed, type System } from '../platform.ts';
import {
  EXIT_INVALID_INVOCATION,
  fileName,
  filePath,
  javaProgram,
  readFile,
  runJavaTool,
} from './java-tool.ts';

const SYNTAX = 'java -cp <classPath> org.apache.zookeeper.server.SnapshotComparer';
const OPTIONS = {
  '-l,--left <LEFT>': 'the first snapshot',
  '-r,--right <RIGHT>': 'the second snapshot',
  '-b,--bytes <BYTETHRESHOLD>': 'show a node if its data differs by more bytes than this',
  '-n,--nodes <NODETHRESHOLD>': 'show a node if its descendants differ by more than this',
  '-d,--debug': 'also say which nodes are left out',
  '-i,--interactive': 'ask which depth or path to show next',
};

const CHOICES =
  'Enter: this depth. A number: that depth. An absolute path: the children of that node.';

export const snapshotComparerMain = javaProgram({
  name: 'SnapshotComparer',
  summary: 'Compares two ZooKeeper snapshots',
  usage: 'SnapshotComparer -l left -r right -b bytes -n nodes [-d] [-i]',
  main: (sys) => runJavaTool(sys, () => run(sys)),
});

async function run(sys: System): Promise<number> {
  let options: CommandLine;
  try {
    const syntax = { parser: 'default', options: OPTIONS, required: ['l', 'r', 'b', 'n'] } as const;
    options = parseCommandLine(syntax, sys.argv.slice(1));
  } catch (error) {
    if (!isParseException(error)) throw error;
    sys.stderr.write(`${error.message}\n`);
    sys.stdout.write(`usage: ${SYNTAX}\n${optionHelp(OPTIONS)}`);
    return EXIT_INVALID_INVOCATION;
  }
  const limit = {
    bytes: parseJavaInt(options.value('b')),
    nodes: parseJavaInt(options.value('n')),
  };
  sys.print('Successfully parsed options!');
  const [left, right] = [load(sys, options.value('l')), load(sys, options.value('r'))];
  sys.print(`${summaryOf(left)}\n${summaryOf(right)}`);
  const paths = [...new Set([...left.keys(), ...right.keys()])].sort();
  const deepest = paths.reduce((most, path) => Math.max(most, depthOf(path)), 0);
  const printAnalysis = (title: string, isChosen: (path: string) => boolean) => {
    sys.print(`Analysis for ${title}`);
    for (const line of differences(paths.filter(isChosen), { left, right, limit, options }))
      sys.print(line);
  };
  const printDepth = (depth: number) =>
    printAnalysis(`depth ${depth}`, (path) => depthOf(path) === depth);
  const thresholds = `Printing analysis for nodes difference larger than ${limit.bytes} bytes or node count difference larger than ${limit.nodes}.`;
  const range = `Depth must be in range [0, ${deepest}]`;

  if (!options.has('i')) sys.print(thresholds);
  for (let depth = 0; depth <= deepest; ) {
    if (!options.has('i')) {
      printDepth(depth++);
      continue;
    }

    sys.print(`Current depth is ${depth}\n${CHOICES}`);
    const typed = await sys.stdin.readLine();
    if (typed === undefined)
      throw new JavaException('java.util.NoSuchElementException', 'No line found');

    sys.print(thresholds);
    const number = typed === '' ? depth : javaInt(typed);
    if (number !== undefined && (number < 0 || number > deepest)) {
      sys.print(range);
      continue;
    }

    if (number !== undefined) {
      printDepth(number);
      depth = typed === '' ? number + 1 : number;
    } else if (typed.startsWith('/')) {
      printAnalysis(`node ${typed}`, (path) => path !== '' && parentOf(path) === typed);
      if (!paths.includes(typed))
        sys.print(`Path ${typed} is neither found in left tree nor right tree.`);
    } else {
      sys.print(
        `Input ${typed} is not valid. ${range}. Path must be an absolute path which starts with '/'.`,
      );
    }
    sys.print('');
  }
  sys.print('All layers compared.');
  return 0;
}

interface Size {
  bytes: number;
  /** The number of descendants. */
  nodes: number;
}

/** The size of each subtree. The root has the empty path. */
type Sizes = ReadonlyMap<string, Size>;

const depthOf = (path: string): number => path.split('/').length - 1;
const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/'));

function load(sys: System, given: string): Sizes {
  const path = filePath(given);
  const { tree } = readUnsealed(new JuteReader(readFile(sys, path)));
  sys.print(`Deserialized snapshot in ${fileName(path)} in 0.000000 seconds`);

  const sizes = new Map(
    [...tree.entries()].map(([at, { data }]) => [at, { bytes: data?.length ?? 0, nodes: 0 }]),
  );

  // Iterates in reverse, children first, so that each size is complete when it is added to its parent.
  for (const [at, size] of [...sizes].slice(1).reverse()) {
    const parent = sizes.get(parentOf(at)) as Size;
    parent.bytes += size.bytes;
    parent.nodes += size.nodes + 1;
  }

  sys.print('Processed data tree in 0.000000 seconds');
  return sizes;
}

function summaryOf(sizes: Sizes): string {
  const counts: number[] = [];
  for (const path of sizes.keys()) counts[depthOf(path)] = (counts[depthOf(path)] ?? 0) + 1;
  const layers = counts.map((count, depth) => `Count of nodes at depth ${depth}: ${count}\n`);
  return `Node count: ${sizes.size}\nTotal size: ${sizes.get('')?.bytes}\nMax depth: ${counts.length}\n${layers.join('')}`;
}

/** @param paths sorted */
function* differences(
  paths: readonly string[],
  { left, right, limit, options }: { left: Sizes; right: Sizes; limit: Size; options: CommandLine },
): Generator<string> {
  for (const [at, path] of paths.entries()) {
    const [before, after] = [left.get(path), right.get(path)];
    if (options.has('d')) {
      const [leftNext, rightNext] = [left, right].map((side) =>
        paths.find((next, i) => i >= at && side.has(next)),
      );
      const order = before && after ? 'same' : `${before ? 'left' : 'right'} is less`;
      if (leftNext !== undefined && rightNext !== undefined)
        yield `Comparing ${leftNext} to ${rightNext}\n${order}`;
    }

    const change = (key: keyof Size) => (after?.[key] ?? 0) - (before?.[key] ?? 0);
    const [bytes, nodes] = [change('bytes'), change('nodes')];
    const isShown = Math.abs(bytes) > limit.bytes || Math.abs(nodes) > limit.nodes;
    if (!isShown && !options.has('d') && !options.has('i')) continue;

    const side = before ? 'left' : 'right';
    if (before && after) {
      yield isShown
        ? `Node ${path} found in both trees. Delta: ${bytes} bytes, ${nodes} descendants`
        : `Filtered node ${path} of left size ${before.bytes}, right size ${after.bytes}`;
    } else {
      yield isShown
        ? `Node ${path} found only in ${side} tree. Descendant size: ${Math.abs(bytes)}. Descendant count: ${Math.abs(nodes)}`
        : `Filtered ${side} node ${path} of size ${Math.abs(bytes)}`;
    }
  }
}
