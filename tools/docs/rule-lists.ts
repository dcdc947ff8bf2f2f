/** Finds the modules of the rules, and writes what is derived from them: each directory's index, and the catalogue. */

import { readFileSync } from 'node:fs';
import { basename, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { globSync } from 'tinyglobby';
import { omit } from '../../core/base/util/records.ts';
import type { Example, Rule } from '../../core/rules/rule.ts';

export interface RuleModule {
  readonly file: string;
  readonly exportName: string;
  readonly rule: Rule;
  readonly examples: readonly Example[];
}

const RULE_EXPORT = /^export const (\w+): Rule = /m;

/** In the order of their paths. */
export function loadRuleModules(): Promise<RuleModule[]> {
  const files = globSync('{core,features,plugins}/**/rules/**/*.ts').sort();
  return Promise.all(
    files.flatMap((file) => {
      const [, exportName] = RULE_EXPORT.exec(readFileSync(file, 'utf8')) ?? [];
      return exportName ? loadRuleModule(file, exportName) : [];
    }),
  );
}

async function loadRuleModule(file: string, exportName: string): Promise<RuleModule> {
  const exported = await import(pathToFileURL(resolve(file)).href);
  return { file, exportName, rule: exported[exportName], examples: exported.examples() };
}

/** The text of each generated file, by its path. */
export async function ruleLists(): Promise<Record<string, string>> {
  const modules = await loadRuleModules();
  const directories = new Set(modules.map(({ file }) => directoryOf(file)));
  const indexes = [...directories].map((directory) => [
    `${directory}/index.ts`,
    formatIndex(
      directory,
      modules.filter(({ file }) => directoryOf(file) === directory),
    ),
  ]);

  const entries = modules.map(({ rule }) => [rule.code, omit(rule, ['code', 'judge'])] as const);
  const catalogue = Object.fromEntries(entries.sort(([a], [b]) => (a < b ? -1 : 1)));
  return {
    ...Object.fromEntries(indexes),
    'core/rules/catalogue.json': `${JSON.stringify(catalogue, null, 2)}\n`,
  };
}

function directoryOf(file: string): string {
  return file.slice(0, file.indexOf('/rules/') + '/rules'.length);
}

/** The list is named after the owner of the directory: `CORE_RULES`, `YARN_HA_RULES`. */
function formatIndex(directory: string, modules: readonly RuleModule[]): string {
  const owner = basename(resolve(directory, '..')).toUpperCase().replaceAll('-', '_');
  const imports = modules.map(
    ({ file, exportName }) =>
      `import { ${exportName} } from './${relative(directory, file).replaceAll('\\', '/')}';`,
  );
  return [
    '/** Generated from the rules in this directory by `npm run generate`; do not edit. */',
    '',
    ...imports,
    '',
    `export const ${owner}_RULES = [`,
    ...modules.map(({ exportName }) => `  ${exportName},`),
    '];',
    '',
  ].join('\n');
}
