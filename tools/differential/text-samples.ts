/** What the grammars of the text tools share: input files, regular expressions, and templates with alternatives. */

import type { Dice } from '../combinations/draw/dice.ts';
import type { Grammar } from './case.ts';

/** The alternatives for each `«name»`, one per line or separated by ` ¦ `. They may contain further names. */
export type Templates = Readonly<Record<string, string>>;

const SAMPLES: Templates = {
  host: 'm1 ¦ m2 ¦ w1 ¦ w10 ¦ w2 ¦ W3 ¦ zk-1.example.com',
  level: 'INFO ¦ WARN ¦ ERROR ¦ error',
  amount: '0 ¦ 1 ¦ 2 ¦ 7 ¦ 10 ¦ 010 ¦ 42 ¦ -3 ¦ 2.5 ¦ 0.125 ¦ 1e3 ¦ 2181 ¦ 85% ¦ 4294967296',
  size: '512 ¦ 4.0K ¦ 900K ¦ 1.5M ¦ 20M ¦ 2G ¦ 0',
  version: '3.4.14 ¦ 3.10.0 ¦ 3.9 ¦ 3.9.1-rc1 ¦ 3.9.1~beta ¦ hbase-2.4.tar.gz ¦ hbase-2.10.tar.gz',
  gap: '␣ ¦ ␣ ¦ ␣␣ ¦ \t',
  table: '«host»«gap»«amount»«gap»«size»«gap»«version» ¦ «host» «amount» «size» ¦ ␣«host» «amount»',
  conf: 'clientPort=«amount» ¦ server.«n»=«host»:2888:3888 ¦ # a note ¦ ∅ ¦ dataDir=/var/zk ¦ [main]',
  log: '12:0«n»:00 «level» «host» took «amount» ms ¦ «level»: café, a,b ¦ \tat a.b(C.java:«n») ¦ ∅',
  file: 'table ¦ conf ¦ log',
  n: '1 ¦ 2 ¦ 3 ¦ 4',
  atom: String.raw`m ¦ w1 ¦ ERROR ¦ server ¦ = ¦ : ¦ . ¦ \. ¦ [0-9] ¦ [a-z] ¦ [^ ] ¦ [^=] ¦ \s ¦ \w ¦ 1
    [[:space:]] ¦ [[:digit:]] ¦ [[:alpha:]] ¦ [[:upper:]] ¦ [[:punct:]] ¦ a ¦ o`,
  basic: String.raw`«atom» ¦ «atom»«atom»* ¦ ^«atom» ¦ «atom»$ ¦ «atom»\+ ¦ «atom»\{2\} ¦ ^$ ¦ ^#
    «atom»\|«atom»«atom» ¦ \<«atom» ¦ «atom»\b ¦ «atom».* ¦ \(«atom»\)\1 ¦ «atom»* ¦ «atom»\?«atom»`,
  extended: String.raw`«atom» ¦ «atom»+ ¦ ^«atom» ¦ «atom»$ ¦ «atom»|«atom»+ ¦ («atom»|«atom»)«atom»
    «atom»{1,2} ¦ «atom»?«atom» ¦ ^(#|$) ¦ «atom».*«atom» ¦ w1|w10 ¦ «atom»* ¦ [0-9]+(\.[0-9]+)?`,
};

/** A grammar whose scripts are a few expansions of `«command»`, each followed by its exit status. */
export function grammarOf(templates: Templates): Grammar {
  const all = { ...SAMPLES, ...templates };

  return (dice) => {
    const drawCommand = () => `${expand(dice, all, 'command')}; echo "status $?"`;
    const drawFile = (name: string) => {
      const lines = Array.from({ length: dice.int(1, 8) }, () => expand(dice, all, name));
      return lines.join('\n') + (dice.chance(85) ? '\n' : '');
    };

    return {
      commands: Array.from({ length: dice.int(1, 3) }, drawCommand),
      files: { table: drawFile('table'), conf: drawFile('conf'), log: drawFile('log'), empty: '' },
    };
  };
}

/** `␣` is a space, `⏎` a newline and `∅` nothing, where the list of alternatives would swallow them. */
function expand(dice: Dice, templates: Templates, name: string): string {
  return dice
    .pick(templates[name]!.split(/ ¦ |\n */))
    .replace(/«(\w+)»/g, (_, inner: string) => expand(dice, templates, inner))
    .replaceAll('␣', ' ')
    .replaceAll('⏎', '\n')
    .replaceAll('∅', '');
}
