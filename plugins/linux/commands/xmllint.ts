/** xmllint of libxml2 2.9.14: checks and queries XML. It reports only the first syntax error, in other words than libxml2. */

import { XmlError } from '@rgrove/parse-xml';
import { type System, SystemError } from '../../../core/plugin/index.ts';
import { formatValues } from '../awk/format.ts';
import { rawCommand } from '../lib/command.ts';
import { failureOf, UsageError } from '../lib/errors.ts';
import { readToEnd } from '../lib/files.ts';
import { type Options, parseOptions } from '../lib/options.ts';
import { resolvePath } from '../lib/paths.ts';
import { parseDocument, type XmlTree } from '../xml/document.ts';
import { indent, removeBlanks } from '../xml/layout.ts';
import { serializeDocument, serializeNode } from '../xml/serialize.ts';
import { evaluateXPath } from '../xml/xpath.ts';

const OPTIONS = {
  values: 'o',
  longValues: 'x',
  long: { xpath: 'x', noout: 'n', nonet: 'N', format: 'f', noblanks: 'b', output: 'o' },
};
const CANNOT_WRITE = 6;
const EMPTY_SET = 10;

export const xmllint = rawCommand({
  name: 'xmllint',
  summary: 'Checks that XML is well-formed, and formats or queries it',
  usage: 'xmllint [--format | --noblanks] [--noout | --xpath EXPRESSION | --output FILE] FILE...',
  async main(sys, args) {
    // Long options may have a single dash.
    const words = args.map((arg) => arg.replace(/^-[a-z]{2,}$/, '-$&'));
    const options = parseOptions(words, OPTIONS);
    if (options.operands.length === 0) throw new UsageError('missing file');

    const query = options.value('x');
    let code = 0;
    for (const file of options.operands) {
      const tree = await readOrReport(sys, file);
      if (tree && options.has('f', 'b')) removeBlanks(tree.root);

      if (!tree) code = 1;
      else if (query !== undefined) code = printResult(sys, tree, query) || code;
      else if (!options.has('n')) code = writeDocument(sys, tree, options) || code;
    }
    return code;
  },
});

async function readOrReport(sys: System, file: string): Promise<XmlTree | undefined> {
  try {
    return parseDocument(await readToEnd(sys, file));
  } catch (error) {
    if (error instanceof XmlError)
      sys.stderr.write(`${file}:${error.line}: parser error : ${error.message}`);
    else if (error instanceof SystemError)
      sys.stderr.write(`warning: failed to load external entity "${file}"\n`);
    else throw error;
    return undefined;
  }
}

/** @returns the exit code */
function writeDocument(sys: System, tree: XmlTree, options: Options): number {
  const unit = sys.env.get('XMLLINT_INDENT') ?? '  ';
  if (options.has('f')) for (const node of tree.root.children) indent(node, unit);

  const text = serializeDocument(tree);
  const path = options.value('o') ?? '-';
  if (path === '/dev/null') return 0;
  if (path === '-' || path === '/dev/stdout') {
    sys.stdout.write(text);
    return 0;
  }

  const reason = failureOf(() => sys.disk.write(resolvePath(sys.cwd, path), text));
  return reason ? sys.fail(CANNOT_WRITE, `I/O error : ${reason}\nfailed save to ${path}`) : 0;
}

/** @returns the exit code */
function printResult(sys: System, tree: XmlTree, query: string): number {
  const value = evaluateXPath(query, tree.root);
  if (!Array.isArray(value)) {
    sys.print(Number.isFinite(value) ? formatValues('%g', [Number(value)], '%g') : String(value));
    return 0;
  }

  const asciiOnly = tree.declaration?.encoding ? 'nowhere' : 'attributes';
  for (const node of value) {
    sys.print(
      node === tree.root ? serializeDocument(tree, 'UTF-8') : serializeNode(node, asciiOnly),
    );
  }
  return value.length > 0 ? 0 : sys.fail(EMPTY_SET, 'XPath set is empty');
}
