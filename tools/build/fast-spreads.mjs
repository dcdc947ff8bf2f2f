/**
 * A plugin of the bundler that keeps object literals from beginning with a spread. The V8 of Node 20 gives each result
 * of `{ ...a, b }` a hidden class of its own, also if `b` is added later. That takes ten times as long, slows all code
 * that reads the object, and fills the old generation. After any other member, a spread gives an equal object without this.
 */

import { parseSync, Visitor } from 'rolldown/utils';

/** The minifier would remove a member without any effect, such as `...null`. */
const FIRST_MEMBER = '__proto__: Object.prototype,';

export const fastSpreads = {
  name: 'fast-spreads',
  transform: {
    filter: { id: /\.ts$/, code: /\{\s+\.\.\./ },
    // No line moves, so the source map stays as it is.
    handler: (code, file) => ({ code: withoutLeadingSpreads(code, file), map: null }),
  },
};

export function withoutLeadingSpreads(code, file) {
  const starts = [0];
  const visitor = new Visitor({
    ObjectExpression({ properties: [first] }) {
      if (first?.type === 'SpreadElement') starts.push(first.start);
    },
  });
  visitor.visit(parseSync(file, code).program);
  starts.sort((a, b) => a - b);
  return starts.map((start, at) => code.slice(start, starts[at + 1])).join(FIRST_MEMBER);
}
