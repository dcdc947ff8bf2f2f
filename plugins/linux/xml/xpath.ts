/** Compiles XPath 1.0. It refuses whatever it cannot parse, which includes variables, prefixes and three rare axes. */

import { NotModelled } from '../lib/errors.ts';
import { declaresNamespace, descendantsOf, isText, type TreeNode } from './document.ts';
import {
  applyOperator,
  type Context,
  callFunction,
  toBoolean,
  toNodeSet,
  toNodes,
  toNumber,
  type Value,
} from './xpath-values.ts';

type Expression = (context: Context) => Value;
type Step = (node: TreeNode) => TreeNode[];
type NodeTest = (node: TreeNode) => boolean;

const TOKEN = /"[^"]*"|'[^']*'|\d+\.?\d*|\.\d+|[A-Za-z_][\w.-]*|\/\/|::|\.\.|[!<>]=|\S/g;
const NAME = /^[A-Za-z_]/;
/** The parser recurses. */
const MAX_TOKENS = 500;
/** By ascending precedence. */
const OPERATORS = [
  ['or'],
  ['and'],
  ['=', '!='],
  ['<', '<=', '>', '>='],
  ['+', '-'],
  ['*', 'div', 'mod'],
  ['|'],
];

/** Each lists the nearest node first. */
const AXES: Readonly<Record<string, Step>> = {
  self: (node) => [node],
  child: (node) => node.children,
  parent: (node) => (node.parent ? [node.parent] : []),
  attribute: (node) => node.attributes.filter((attribute) => !declaresNamespace(attribute)),
  ancestor: (node) => lineageOf(node.parent),
  'ancestor-or-self': lineageOf,
  descendant: descendantsOf,
  'descendant-or-self': (node) => [node, ...descendantsOf(node)],
  'following-sibling': (node) => siblingsOf(node).filter(({ order }) => order > node.order),
  'preceding-sibling': (node) =>
    siblingsOf(node)
      .filter(({ order }) => order < node.order)
      .reverse(),
};

const NODE_TYPES: Readonly<Record<string, NodeTest>> = {
  node: () => true,
  text: isText,
  comment: ({ kind }) => kind === 'comment',
};

/** @throws NotModelled */
export function evaluateXPath(source: string, root: TreeNode): Value {
  return new Parser(source).whole()({ node: root, position: 1, size: 1 });
}

class Parser {
  private readonly tokens: string[];

  constructor(private readonly source: string) {
    this.tokens = source.match(TOKEN) ?? [];
  }

  whole(): Expression {
    if (this.tokens.length > MAX_TOKENS) this.refuse();
    const expression = this.binary();
    return this.tokens.length === 0 ? expression : this.refuse();
  }

  private binary(level = 0): Expression {
    const operators = OPERATORS[level];
    if (!operators) return this.operand();

    let expression = this.binary(level + 1);
    while (operators.includes(this.tokens[0] ?? '')) {
      const [left, operator, right] = [expression, this.next(), this.binary(level + 1)];
      expression = (context) => applyOperator(left(context), operator, right(context));
    }
    return expression;
  }

  private operand(): Expression {
    if (this.take('-')) {
      const negated = this.binary(OPERATORS.length - 1);
      return (context) => -toNumber(negated(context));
    }

    let path = this.pathStart();
    for (;;) {
      if (this.take('//')) path = follow(path, AXES['descendant-or-self']!);
      else if (!this.take('/')) return path;
      path = follow(path, this.step());
    }
  }

  private pathStart(): Expression {
    const [first, second = ')'] = this.tokens;
    if (first === '/' && second === ')') this.next();
    if (first === '/' || first === '//') return ({ node }) => lineageOf(node).slice(-1);

    const primary = this.primary();
    if (!primary) return follow(({ node }) => [node], this.step());

    const predicates = this.predicates();
    if (predicates.length === 0) return primary;
    return (context) => predicates.reduce(select, toNodes(primary(context)));
  }

  private primary(): Expression | undefined {
    const [first = '', second] = this.tokens;
    if (this.take('(')) return this.closedBy(')');
    if (NAME.test(first) && second === '(' && !Object.hasOwn(NODE_TYPES, first)) return this.call();
    if (!/^(["'].|\.?\d)/s.test(first)) return undefined;

    const literal = /^["']/.test(first) ? this.next().slice(1, -1) : Number(this.next());
    return () => literal;
  }

  private call(): Expression {
    const name = this.next();
    this.expect('(');

    const args: Expression[] = [];
    while (!this.take(')')) {
      if (args.length > 0) this.expect(',');
      args.push(this.binary());
    }

    return (context) =>
      callFunction(
        name,
        args.map((arg) => arg(context)),
        context,
      );
  }

  private step(): Step {
    if (this.take('.')) return AXES.self!;
    if (this.take('..')) return AXES.parent!;

    const axis = this.axis();
    const test = this.nodeTest(axis === 'attribute' ? 'attribute' : 'element');
    const predicates = this.predicates();
    return (node) => predicates.reduce(select, AXES[axis]!(node).filter(test));
  }

  private axis(): string {
    if (this.take('@')) return 'attribute';
    if (this.tokens[1] !== '::') return 'child';

    const name = this.next();
    this.expect('::');
    return Object.hasOwn(AXES, name) ? name : this.refuse();
  }

  private nodeTest(kind: TreeNode['kind']): NodeTest {
    const name = this.next();
    if (name === '*') return (node) => node.kind === kind;
    if (Object.hasOwn(NODE_TYPES, name) && this.take('(')) {
      this.expect(')');
      return NODE_TYPES[name]!;
    }

    if (!NAME.test(name)) this.refuse();
    return (node) => node.kind === kind && node.name === name && !isInDefaultNamespace(node);
  }

  private predicates(): Expression[] {
    const predicates: Expression[] = [];
    while (this.take('[')) predicates.push(this.closedBy(']'));
    return predicates;
  }

  private closedBy(bracket: string): Expression {
    const expression = this.binary();
    this.expect(bracket);
    return expression;
  }

  private next(): string {
    return this.tokens.shift() ?? this.refuse();
  }

  private take(token: string): boolean {
    const isNext = this.tokens[0] === token;
    if (isNext) this.next();
    return isNext;
  }

  private expect(token: string): void {
    if (!this.take(token)) this.refuse();
  }

  private refuse(): never {
    throw new NotModelled(`the XPath expression ${this.source}`);
  }
}

function follow(path: Expression, step: Step): Expression {
  return (context) => toNodeSet(toNodes(path(context)).flatMap(step));
}

function select(nodes: TreeNode[], predicate: Expression): TreeNode[] {
  return nodes.filter((node, index) => {
    const value = predicate({ node, position: index + 1, size: nodes.length });
    return typeof value === 'number' ? value === index + 1 : toBoolean(value);
  });
}

/** The node and its ancestors. */
function lineageOf(node: TreeNode | undefined): TreeNode[] {
  return node ? [node, ...lineageOf(node.parent)] : [];
}

function siblingsOf({ kind, parent }: TreeNode): TreeNode[] {
  return parent && kind !== 'attribute' ? parent.children : [];
}

/** A name without a prefix does not match such an element. */
function isInDefaultNamespace(node: TreeNode): boolean {
  if (node.kind !== 'element') return false;
  const attributes = lineageOf(node).flatMap((element) => element.attributes);
  return Boolean(attributes.find(({ name }) => name === 'xmlns')?.text);
}
