/** Counts the places in source files that name a strict rule, directly or through a constant. */

const COMMENTS_AND_IMPORTS = /^ *(\/\/|\/?\*).*$|^import [^;]*;/gm;
const RULE = `'((?:check|cluster)/[a-z:-]+)'`;
const DEFINITION = new RegExp(`^(export )?const ([A-Z_]+) = ${RULE}`, 'gm');

interface Constant {
  readonly name: string;
  readonly rule: string;
  readonly isExported: boolean;
}

export function countMentions(sources: readonly string[]): Map<string, number> {
  const exported = sources.flatMap(constantsIn).filter(({ isExported }) => isExported);
  const counts = new Map<string, number>();

  for (const source of sources) {
    const constants = [...exported, ...constantsIn(source)];
    const rulesByName = new Map(constants.map(({ name, rule }) => [name, rule]));
    const code = source.replace(COMMENTS_AND_IMPORTS, '').replace(DEFINITION, '');

    for (const [word, literal] of code.matchAll(new RegExp(`${RULE}|\\b[A-Z][A-Z_]+\\b`, 'g'))) {
      const rule = literal ?? rulesByName.get(word);
      if (rule) counts.set(rule, (counts.get(rule) ?? 0) + 1);
    }
  }
  return counts;
}

function constantsIn(source: string): Constant[] {
  return [...source.matchAll(DEFINITION)].map(([, exportKeyword, name, rule]) => ({
    name: name!,
    rule: rule!,
    isExported: exportKeyword !== undefined,
  }));
}
