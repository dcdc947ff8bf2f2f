/**
 * Exports may be added but never removed, since other people's code imports them.
 * `test/golden/package/public-names.json` lists the released names.
 */

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { globSync } from 'tinyglobby';
import ts from 'typescript';
import { expect, test } from 'vitest';

interface Names {
  readonly values: readonly string[];
  readonly types: readonly string[];
}

const GOLDEN = 'test/golden/package/public-names.json';
const promised: Readonly<Record<string, Names>> = JSON.parse(readFileSync(GOLDEN, 'utf8'));

/** The source of each public module, by the name that the package gives it. */
const { exports } = JSON.parse(readFileSync('package.json', 'utf8')) as {
  exports: Record<string, string>;
};
const sources = Object.keys(promised).map((name) => {
  const built = exports[name.replace('quorate', '.')] ?? `no export for ${name}`;
  return [name, built.replace('./dist/', '').replace(/\.js$/, '.ts')] as const;
});

const { config } = ts.readConfigFile('tsconfig.json', ts.sys.readFile);
const { options } = ts.parseJsonConfigFileContent({ ...config, include: [] }, ts.sys, '.');
const program = ts.createProgram(
  sources.map(([, source]) => source),
  options,
);

function typesOf(source: string): string[] {
  const checker = program.getTypeChecker();
  const module = checker.getSymbolAtLocation(program.getSourceFile(source) as ts.SourceFile);
  return checker.getExportsOfModule(module as ts.Symbol).flatMap((symbol) => {
    const isAlias = symbol.flags & ts.SymbolFlags.Alias;
    const { flags } = isAlias ? checker.getAliasedSymbol(symbol) : symbol;
    return flags & ts.SymbolFlags.Type ? [symbol.name] : [];
  });
}

const valuesOf = async (source: string) =>
  Object.keys(await import(resolve('dist', source.replace(/ts$/, 'js'))));

test.each(sources)('%s still exports every name', async (name, source) => {
  const values = await valuesOf(source);
  const types = typesOf(source);
  const missing = {
    values: promised[name]?.values.filter((value) => !values.includes(value)),
    types: promised[name]?.types.filter((candidate) => !types.includes(candidate)),
  };
  expect(missing).toEqual({ values: [], types: [] });
});

test.each(sources)('each value of %s is in the docs, or deprecated', async (_, source) => {
  const docs = globSync('docs/{,reference/}*.md')
    .map((page) => readFileSync(page, 'utf8'))
    .join('');
  const checker = program.getTypeChecker();
  const module = checker.getSymbolAtLocation(program.getSourceFile(source) as ts.SourceFile);
  const values = await valuesOf(source);
  const unexplained = checker
    .getExportsOfModule(module as ts.Symbol)
    .filter(({ declarations = [] }) => !declarations.some(ts.getJSDocDeprecatedTag))
    .map(({ name }) => name)
    .filter((name) => values.includes(name) && !new RegExp(`\\b${name}\\b`).test(docs));
  expect(unexplained).toEqual([]);
});
