/**
 * Two changes of the build that leave its meaning as it is, and avoid slow paths of the V8 in Node 20.
 */

/** An object literal that begins with a spread, unless it has nothing else: that may be a pattern. */
const LEADING_SPREAD = /(?<=(?:[(=,:?[|&>]|\breturn|\.\.\.)\s*\{)(?=\s*\.\.\.[\w({](?!\w*\s*\}))/g;

/**
 * V8 gives the result of `{ ...a, b }` a new hidden class each time. That takes fifteen times as long,
 * and slows down all code that reads the object. It does not if `undefined` is spread first. The
 * minifier would remove that, so it is a variable that the minifier does not see.
 */
export const sharedShapes = {
  name: 'shared-shapes',
  transform: {
    filter: { id: { include: /\.ts$/, exclude: /node_modules/ }, code: '...' },
    handler: (code) => ({ code: code.replace(LEADING_SPREAD, '...$none,'), map: null }),
  },
  outputOptions: (options) => ({ ...options, postFooter: 'var $none;' }),
};

const GETTER =
  /Object\.defineProperty\(exports,"([\w$]+)",\{enumerable:!0,get:function\(\)\{return ([\w$]+)\}\}\)/g;

/**
 * Scripts export through getters, which make each use by another script a look-up and a call. No module
 * changes what it has exported, so values do. The exports are the last code of a script.
 */
export function withPlainExports(code) {
  return code.replace(GETTER, 'exports.$1=$2');
}
