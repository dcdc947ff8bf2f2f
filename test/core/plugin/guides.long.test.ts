/** Every code block in the guides for plugin authors compiles unchanged. */

import { join } from 'node:path';
import ts from 'typescript';
import { expect, test } from 'vitest';
import { GUIDES, snippetsOf } from './guides.ts';

const root = process.cwd();
const { options } = ts.parseJsonConfigFileContent(
  ts.readConfigFile('tsconfig.json', ts.sys.readFile).config,
  ts.sys,
  root,
);

const names = new Map(
  GUIDES.flatMap((guide, at) =>
    snippetsOf(guide).map(({ line, text }) => [
      join(root, `test/core/plugin/snippet-${at}-${line}.ts`),
      text,
    ]),
  ),
);

test('each code block in the guides compiles on its own', () => {
  const host = ts.createCompilerHost(options);
  const { readFile, fileExists, getSourceFile } = host;
  host.readFile = (name) => names.get(name) ?? readFile(name);
  host.fileExists = (name) => names.has(name) || fileExists(name);
  host.getSourceFile = (name, language, ...rest) => {
    const text = names.get(name);
    return text === undefined
      ? getSourceFile(name, language, ...rest)
      : ts.createSourceFile(name, text, language);
  };
  const program = ts.createProgram([...names.keys()], options, host);
  const told = [...names.keys()].flatMap((name) => {
    const file = program.getSourceFile(name);
    const found = [
      ...program.getSyntacticDiagnostics(file),
      ...program.getSemanticDiagnostics(file),
    ];
    return found.map(({ messageText, start = 0 }) => {
      const [, guide, first] = /snippet-(\d+)-(\d+)/.exec(name) ?? [];
      const line = (file?.getLineAndCharacterOfPosition(start).line ?? 0) + Number(first);
      return `${GUIDES[Number(guide)]}:${line} ${ts.flattenDiagnosticMessageText(messageText, ' ')}`;
    });
  });
  expect(told).toEqual([]);
});
