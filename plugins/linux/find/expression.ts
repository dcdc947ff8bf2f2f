/** Parses the expression of find. */

import { CommandError, NotModelled } from '../lib/errors.ts';
import { integer } from '../lib/numbers.ts';
import type { Expression, Search } from './search.ts';
import { TESTS } from './tests.ts';

const ALWAYS: Expression = () => true;
const OR = ['-o', '-or'];
const AND = ['-a', '-and'];

/** Options such as `-maxdepth` are set in `search`. @throws NotModelled, CommandError */
export function parseExpression(words: readonly string[], search: Search): Expression {
  return new Parser([...words], search).whole();
}

class Parser {
  private hasAction = false;

  constructor(
    private readonly words: string[],
    private readonly search: Search,
  ) {}

  whole(): Expression {
    const prunesAndDeletes = this.words.includes('-prune') && this.words.includes('-delete');
    if (prunesAndDeletes && !this.words.includes('-depth')) {
      throw new CommandError('-delete implies -depth, with which -prune does nothing');
    }

    const expression = this.words.length === 0 ? ALWAYS : this.alternatives();
    if (this.words.length > 0) throw new CommandError("you have too many ')'");
    return this.hasAction ? expression : both(expression, this.print('\n'));
  }

  private alternatives(): Expression {
    const first = this.sequence();
    if (!this.accept(OR)) return first;

    const rest = this.alternatives();
    return async (entry) => (await first(entry)) || rest(entry);
  }

  private sequence(): Expression {
    const first = this.operand();
    const [next = ')'] = this.words;
    if (next === ')' || OR.includes(next)) return first;

    this.accept(AND);
    return both(first, this.sequence());
  }

  private operand(): Expression {
    if (this.accept(['!', '-not'])) {
      const negated = this.operand();
      return async (entry) => !(await negated(entry));
    }
    if (this.accept(['('])) {
      const inner = this.alternatives();
      if (!this.accept([')'])) throw new CommandError("invalid expression; expected a ')'");
      return inner;
    }

    const word = this.words.shift();
    if (word === undefined) throw new CommandError('invalid expression');
    if (Object.hasOwn(TESTS, word)) return TESTS[word]!(this.argumentOf(word), this.search.sys);
    return this.option(word) ?? this.action(word);
  }

  private option(word: string): Expression | undefined {
    const { search } = this;
    if (word === '-empty') return (entry) => search.isEmpty(entry);
    if (word === '-prune') return (entry) => search.prune(entry);

    if (word === '-maxdepth') search.maxDepth = this.depthOf(word);
    else if (word === '-mindepth') search.minDepth = this.depthOf(word);
    else if (word === '-depth') search.isDepthFirst = true;
    else return undefined;
    return ALWAYS;
  }

  private action(word: string): Expression {
    this.hasAction = true;
    if (word === '-print') return this.print('\n');
    if (word === '-print0') return this.print('\0');
    if (word === '-exec') return this.exec();
    if (word !== '-delete') throw new NotModelled(`option ${word}`);

    this.search.isDepthFirst = true;
    return (entry) => this.search.delete(entry);
  }

  private print(end: string): Expression {
    return ({ name }) => {
      this.search.sys.stdout.write(`${name}${end}`);
      return true;
    };
  }

  private exec(): Expression {
    const { words, search } = this;
    const end = words.findIndex(
      (word, at) => word === ';' || (word === '+' && words[at - 1] === '{}'),
    );
    if (end <= 0) throw new CommandError("missing argument to `-exec'");

    const argv = words.splice(0, end);
    if (words.shift() === ';') {
      return ({ name }) => search.execute(argv.map((word) => word.replaceAll('{}', () => name)));
    }

    const fixed = argv.slice(0, -1);
    if (fixed.some((word) => word.includes('{}'))) {
      throw new CommandError('Only one instance of {} is supported with -exec ... +');
    }
    return search.addBatch(fixed);
  }

  private accept(spellings: readonly string[]): boolean {
    const isNext = spellings.includes(this.words[0] ?? '');
    if (isNext) this.words.shift();
    return isNext;
  }

  private argumentOf(option: string): string {
    const argument = this.words.shift();
    if (argument === undefined) throw new CommandError(`missing argument to \`${option}'`);
    return argument;
  }

  private depthOf(option: string): number {
    const expected = `Expected a positive decimal integer argument to ${option}`;
    const read = integer((text) => new CommandError(`${expected}, but got ‘${text}’`));
    return read(this.argumentOf(option));
  }
}

function both(first: Expression, second: Expression): Expression {
  return async (entry) => (await first(entry)) && second(entry);
}
