/** The codes by which reports and users' files name errors, warnings, notes, assumptions, messages and events. */

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { globSync } from 'tinyglobby';
import ts from 'typescript';
import { msg } from '../../../core/base/errors/message.ts';
import type { PluginDefinition } from '../../../core/plugin/declarations/define.ts';
import { eventKind, rootPluginOf } from '../../../core/plugin/loading/reserved.ts';
import { leaves, type Member, type Part, partOf } from './part.ts';
import { isCallOf, type Sources } from './sources.ts';

/** Matches `host` in the source text `{host}`, but not in the template substitution `${host}`. */
const PLACEHOLDER_NAME = /(?<=[^$]\{)\w+/g;
/** This placeholder is shown, but is not a fact. */
const FREE_TEXT = 'detail';

export async function readCodes(sources: Sources): Promise<Part> {
  const plugins = await builtPlugins(sources.checkout);
  const declared = (table: 'advice' | 'events' | 'failureModes'): string[] =>
    plugins.flatMap((plugin) =>
      Object.keys(plugin[table] ?? {}).map((key) => eventKind(rootPluginOf(plugin.name), key)),
    );
  const codes: Record<string, Member[]> = {
    code: leaves([...codesOfTables(sources), ...codesOfRules(sources), ...declared('advice')]),
    assumption: assumptionCodes(sources),
    'message code': leaves(sources.collect(messageCode)),
    event: leaves(declared('events')),
    'failure mode': leaves(declared('failureModes')),
  };
  return partOf(Object.entries(codes).map(([kind, list]) => [kind, partOf(list)]));
}

async function builtPlugins(checkout: string): Promise<PluginDefinition[]> {
  const files = globSync('dist/plugins/*/index.js', { cwd: checkout, absolute: true });
  return Promise.all(files.map(async (file) => (await import(pathToFileURL(file).href)).default));
}

/** A table of codes is known by its type, as in `type ErrorCode = keyof typeof ERRORS`. */
function codesOfTables(sources: Sources): string[] {
  const aliases = sources.collect((node) =>
    ts.isTypeAliasDeclaration(node) &&
    /.Code$/.test(node.name.text) &&
    ts.isTypeOperatorNode(node.type)
      ? node
      : undefined,
  );
  return aliases
    .map((alias) => sources.checker.getTypeAtLocation(alias))
    .flatMap((type) => (type.isUnion() ? type.types : [type]))
    .flatMap((type) => (type.isStringLiteral() ? type.value : []));
}

/** Up to 0.1.9, these were in the table of warnings. */
function codesOfRules({ checkout }: Sources): string[] {
  const file = join(checkout, 'core/rules/catalogue.json');
  return existsSync(file) ? Object.keys(JSON.parse(readFileSync(file, 'utf8'))) : [];
}

/** Each code comes with the names of its facts, because the identifiers under `settled` depend on both. */
function assumptionCodes(sources: Sources): Member[] {
  const tables = sources.collect((node) =>
    isCallOf(node, 'defineStatements') ? node.arguments[0] : undefined,
  );
  return tables
    .flatMap((table) => sources.checker.getTypeAtLocation(table).getProperties())
    .map(({ name, valueDeclaration }) => {
      const placeholders: string[] = valueDeclaration?.getText().match(PLACEHOLDER_NAME) ?? [];
      return [
        name,
        partOf(leaves(placeholders.filter((placeholder) => placeholder !== FREE_TEXT))),
      ];
    });
}

function messageCode(node: ts.Node): string | undefined {
  if (ts.isTaggedTemplateExpression(node) && node.tag.getText() === 'msg') {
    const { text } = ts.isTemplateExpression(node.template) ? node.template.head : node.template;
    return msg([text]).code;
  }
  const code = isCallOf(node, 'createMessage') ? node.arguments[0] : undefined;
  return code && ts.isStringLiteral(code) ? code.text : undefined;
}
