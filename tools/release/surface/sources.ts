/** The compiled sources of a checkout. Declarations are found by searching, since each release has another tree. */

import { join, resolve } from 'node:path';
import { globSync } from 'tinyglobby';
import ts from 'typescript';

export class Sources {
  readonly checker: ts.TypeChecker;
  /** By their paths in the checkout. */
  readonly files: ReadonlyMap<string, ts.SourceFile>;

  constructor(readonly checkout: string) {
    const paths = globSync('{core,report,features,cli,plugins}/**/*.ts', { cwd: checkout }).sort();
    const { config } = ts.readConfigFile(join(checkout, 'tsconfig.json'), ts.sys.readFile);
    const { options, fileNames } = ts.parseJsonConfigFileContent(
      { ...config, include: [], files: paths },
      ts.sys,
      resolve(checkout),
    );
    const program = ts.createProgram(fileNames, options);
    this.checker = program.getTypeChecker();
    this.files = new Map(
      paths.map((path) => [path, program.getSourceFile(resolve(checkout, path))!]),
    );
  }

  /** Calls `pick` with each syntax node of the matching files, and returns what it has picked. */
  collect<T>(pick: (node: ts.Node) => T | undefined, paths = /./): T[] {
    const found: T[] = [];
    const visit = (node: ts.Node): void => {
      const picked = pick(node);
      if (picked !== undefined) found.push(picked);
      node.forEachChild(visit);
    };
    for (const [path, file] of this.files) {
      if (paths.test(path)) visit(file);
    }
    return found;
  }
}

/** Whether the node calls a function or a method of this name. */
export function isCallOf(node: ts.Node, name: string): node is ts.CallExpression {
  if (!ts.isCallExpression(node)) return false;
  const callee = ts.isPropertyAccessExpression(node.expression)
    ? node.expression.name
    : node.expression;
  return ts.isIdentifier(callee) && callee.text === name;
}
