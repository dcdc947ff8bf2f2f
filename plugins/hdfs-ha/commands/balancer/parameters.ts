/** `BalancerParameters` and `Balancer.Cli.parse`: the options of `hdfs balancer`. */

import type { System } from '../../../../core/plugin/index.ts';
import {
  doubleText,
  illegalArgument,
  numberFormatException,
} from '../../../../core/stdlib/java/index.ts';
import { JavaException, type Logger, readHostList } from '../../../hadoop-common/api.ts';
import { resolvePath } from '../../../zookeeper/api.ts';
import { BALANCER_LOG } from './format.ts';

export const USAGE = `Usage: hdfs balancer
	[-policy <policy>]	datanode or blockpool
	[-threshold <threshold>]	how far a DataNode may be from the average, in percent
	[-exclude [-f <hosts-file> | <comma-separated list of hosts>]]	leave these alone
	[-include [-f <hosts-file> | <comma-separated list of hosts>]]	leave the others alone
	[-source [-f <hosts-file> | <comma-separated list of hosts>]]	take blocks only from these
	[-blockpools <comma-separated list of blockpool ids>]	only these
	[-idleiterations <idleiterations>]	end after so many rounds without a move
	[-runDuringUpgrade]
	[-asService]`;

/** Balancing policies: whether utilization is measured per DataNode or per block pool. */
const POLICIES = { datanode: 'Node', blockpool: 'Pool' } as const;

export class BalancerParameters {
  policy: (typeof POLICIES)[keyof typeof POLICIES] = 'Node';
  threshold = 10;
  maxIdleIterations = 5;
  excluded: ReadonlySet<string> = new Set();
  included: ReadonlySet<string> = new Set();
  /** The DataNodes to move blocks from; empty means all. */
  sources: ReadonlySet<string> = new Set();
  blockPools: ReadonlySet<string> = new Set();
  runsDuringUpgrade = false;
  isService = false;

  toString(): string {
    const { policy, threshold, maxIdleIterations, excluded, included, sources, blockPools } = this;
    const numbers = `#excluded nodes = ${excluded.size}, #included nodes = ${included.size}, #source nodes = ${sources.size}, #blockpools = ${blockPools.size}`;
    return `Balancer.BalancerParameters [BalancingPolicy.${policy}, threshold = ${doubleText(threshold)}, max idle iteration = ${maxIdleIterations}, ${numbers}, run during upgrade = ${this.runsDuringUpgrade}]`;
  }
}

/** @throws JavaException for invalid arguments, after printing the usage */
export function parseParameters(
  sys: System,
  log: Logger,
  args: readonly string[],
): BalancerParameters {
  try {
    return parse(sys, log, args);
  } catch (error) {
    if (error instanceof JavaException) sys.stderr.write(`${USAGE}\n\n`);
    throw error;
  }
}

function parse(sys: System, log: Logger, args: readonly string[]): BalancerParameters {
  const parameters = new BalancerParameters();
  const say = (text: string) => log.info(BALANCER_LOG, text);
  const all = `[${args.join(', ')}]`;
  const words = [...args];

  const next = (missing: string): string => {
    const word = words.shift();
    if (word === undefined) throw illegalArgument(missing);
    return word;
  };

  const hosts = (type: string): ReadonlySet<string> => {
    const word = next(`List of ${type} nodes | -f <filename> is missing: args=${all}`);
    if (word.toLowerCase() !== '-f') return listOf(word);
    const file = next(`File containing ${type} nodes is not specified: args=${all}`);
    const path = resolvePath(sys.cwd, file);
    if (sys.disk.exists(path))
      return new Set(readHostList(sys, { path, format: 'text' }).entries.map(({ name }) => name));
    throw illegalArgument(`Failed to read ${type} node list from file: ${file}`);
  };

  const options: Readonly<Record<string, () => void>> = {
    '-threshold': () => {
      parameters.threshold = thresholdOf(sys, next(`Threshold value is missing: args = ${all}`));
      say(`Using a threshold of ${doubleText(parameters.threshold)}`);
    },
    '-policy': () => {
      parameters.policy = policyOf(sys, next(`Policy value is missing: args = ${all}`));
    },
    '-exclude': () => {
      parameters.excluded = hosts('exclude');
    },
    '-include': () => {
      parameters.included = hosts('include');
    },
    '-source': () => {
      parameters.sources = hosts('source');
    },
    '-blockpools': () => {
      parameters.blockPools = listOf(next(`blockpools value is missing: args = ${all}`));
      const pools = [...parameters.blockPools].join(', ');
      say(`Balancer will run on the following blockpools: [${pools}]`);
    },
    '-idleiterations': () => {
      const word = next(`idleiterations value is missing: args = ${all}`);
      if (!/^[+-]?\d+$/.test(word)) throw numberFormatException(word);
      parameters.maxIdleIterations = Number(word);
      say(`Using a idleiterations of ${parameters.maxIdleIterations}`);
    },
    '-runduringupgrade': () => {
      parameters.runsDuringUpgrade = true;
      say(
        'Will run the balancer even during an ongoing HDFS upgrade. Most users will not want to run the balancer during an upgrade since it will not affect used space on over-utilized machines.',
      );
    },
    '-asservice': () => {
      parameters.isService = true;
      say('Balancer will run as a long running service');
    },
  };

  const given = new Set<string>();
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    const name = word.toLowerCase();
    const read = Object.hasOwn(options, name) ? options[name] : undefined;
    if (!read) throw illegalArgument(`args = ${all}`);
    read();
    given.add(name);
  }

  if (given.has('-exclude') && given.has('-include')) {
    throw illegalArgument('-exclude and -include options cannot be specified together.');
  }
  return parameters;
}

function thresholdOf(sys: System, word: string): number {
  const value = /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?[df]?$/i.test(word)
    ? Number.parseFloat(word)
    : undefined;
  if (value !== undefined && value >= 1 && value <= 100) return value;
  sys.fail(0, `Expecting a number in the range of [1.0, 100.0]: ${word}`);
  if (value === undefined) throw numberFormatException(word);
  throw illegalArgument(`Number out of range: threshold = ${doubleText(value)}`);
}

function policyOf(sys: System, word: string): BalancerParameters['policy'] {
  const name = word.toLowerCase();
  if (name === 'datanode' || name === 'blockpool') return POLICIES[name];
  sys.fail(0, `Illegal policy name: ${word}`);
  throw illegalArgument(`Cannot parse string "${word}"`);
}

function listOf(words: string): ReadonlySet<string> {
  return new Set(words.split(',').map((word) => word.trim()));
}
