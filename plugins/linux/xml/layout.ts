/** Removes and adds the white space between elements, as `xmllint --noblanks` and `--format` do. */

import { isText, type TreeNode } from './document.ts';

const BLANK = /^[ \t\r\n]*$/;
/** libxml2 indents no further than this. */
const MAX_INDENT = 60;

/** Blank text stays if it is an element's whole content, or may be part of a sentence. Changes the tree. */
export function removeBlanks(node: TreeNode, isPreserved = false): void {
  const space = node.attributes.find(({ name }) => name === 'xml:space')?.text;
  const preserves = space === undefined ? isPreserved : space === 'preserve';
  const children = node.children.splice(0);

  // libxml2 recognises mixed content only by text that comes first, or that begins with a blank or is not ASCII.
  let isMixed = preserves || children.length === 1;
  for (const child of children) {
    const isBlank = child.kind === 'text' && BLANK.test(child.text);
    if (isBlank && !isMixed) continue;

    if (child.kind === 'text')
      isMixed ||= node.children.length === 0 || /^\s|[^\0-\x7f]/.test(child.text);
    node.children.push(child);
    removeBlanks(child, preserves);
  }
}

/** Puts each child on a line of its own, except within an element that has text. Changes the tree. */
export function indent(node: TreeNode, unit: string, depth = 0): void {
  if (node.children.length === 0 || node.children.some(isText)) return;

  const lineBreak = (level: number): TreeNode => {
    const text = `\n${unit.repeat(Math.min(level, MAX_INDENT / (unit.length || 1)))}`;
    return { ...node, kind: 'text', name: '', text, attributes: [], children: [] };
  };
  for (const child of node.children.splice(0)) {
    indent(child, unit, depth + 1);
    node.children.push(lineBreak(depth + 1), child);
  }
  node.children.push(lineBreak(depth));
}
