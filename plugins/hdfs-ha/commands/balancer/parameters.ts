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
    return new ParameterParser(sys, log, args).parse();
  } catch (error) {
    if (error instanceof JavaException) sys.stderr.write(`${USAGE}\n\n`);
    throw error;
  }
}

class ParameterParser {
  private readonly parameters = new BalancerParameters();
  private readonly unread: string[];
  /** All arguments, as error messages show them. */
  private readonly argsText: string;

  constructor(
    private readonly sys: System,
    private readonly log: Logger,
    args: readonly string[],
  ) {
    this.unread = [...args];
    this.argsText = `[${args.join(', ')}]`;
  }

  parse(): BalancerParameters {
    const given = new Set<string>();
    for (let word = this.unread.shift(); word !== undefined; word = this.unread.shift()) {
      const option = word.toLowerCase();
      this.readOption(option);
      given.add(option);
    }

    if (given.has('-exclude') && given.has('-include')) {
      throw illegalArgument('-exclude and -include options cannot be specified together.');
    }
    return this.parameters;
  }

  private readOption(option: string): void {
    const { sys, parameters } = this;

    switch (option) {
      case '-threshold':
        parameters.threshold = thresholdOf(sys, this.takeValue('Threshold'));
        this.say(`Using a threshold of ${doubleText(parameters.threshold)}`);
        break;
      case '-policy':
        parameters.policy = policyOf(sys, this.takeValue('Policy'));
        break;
      case '-exclude':
        parameters.excluded = this.takeHosts('exclude');
        break;
      case '-include':
        parameters.included = this.takeHosts('include');
        break;
      case '-source':
        parameters.sources = this.takeHosts('source');
        break;
      case '-blockpools':
        parameters.blockPools = listOf(this.takeValue('blockpools'));
        this.say(
          `Balancer will run on the following blockpools: [${[...parameters.blockPools].join(', ')}]`,
        );
        break;
      case '-idleiterations':
        parameters.maxIdleIterations = integerOf(this.takeValue('idleiterations'));
        this.say(`Using a idleiterations of ${parameters.maxIdleIterations}`);
        break;
      case '-runduringupgrade':
        parameters.runsDuringUpgrade = true;
        this.say(
          'Will run the balancer even during an ongoing HDFS upgrade. Most users will not want to run the balancer during an upgrade since it will not affect used space on over-utilized machines.',
        );
        break;
      case '-asservice':
        parameters.isService = true;
        this.say('Balancer will run as a long running service');
        break;
      default:
        throw illegalArgument(`args = ${this.argsText}`);
    }
  }

  /** Reads a list of hosts, or `-f FILE`. */
  private takeHosts(type: string): ReadonlySet<string> {
    const { sys, argsText } = this;
    const word = this.take(`List of ${type} nodes | -f <filename> is missing: args=${argsText}`);
    if (word.toLowerCase() !== '-f') return listOf(word);

    const file = this.take(`File containing ${type} nodes is not specified: args=${argsText}`);
    const path = resolvePath(sys.cwd, file);
    if (!sys.disk.exists(path))
      throw illegalArgument(`Failed to read ${type} node list from file: ${file}`);

    return new Set(readHostList(sys, { path, format: 'text' }).entries.map(({ name }) => name));
  }

  private takeValue(name: string): string {
    return this.take(`${name} value is missing: args = ${this.argsText}`);
  }

  private take(messageIfMissing: string): string {
    const word = this.unread.shift();
    if (word === undefined) throw illegalArgument(messageIfMissing);
    return word;
  }

  private say(text: string): void {
    this.log.info(BALANCER_LOG, text);
  }
}

function integerOf(word: string): number {
  if (!/^[+-]?\d+$/.test(word)) throw numberFormatException(word);
  return Number(word);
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
