/** How shell text is split. A word that ends in the wrong place would leave a part of a secret behind. */
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are variables of the shell

import { expect, test } from 'vitest';
import { shellParts, shellTokens } from '../../../report/redaction/shell-words.ts';

test.each([
  ['a \t\\\n b', 'word(a) blank( \t\\\n ) word(b)'],
  ['a#b #c d\n', 'word(a#b) blank( ) operator(\n)'],
  ['12>>a&>b&>>c', 'operator(12>>) word(a) operator(&>) word(b) operator(&>>) word(c)'],
  [
    'a<b|c;(d)',
    'word(a) operator(<) word(b) operator(|) word(c) operator(;) operator(() word(d) operator())',
  ],
  [')a', 'operator()) word(a)'],
  ['((a; b));', 'word(((a; b))) operator(;)'],
  ['<<A\nA\nb', 'operator(<<) word(A) operator(\n) heredoc() blank(A\n) word(b)'],
  ['<<A\na\nb', 'operator(<<) word(A) operator(\n) heredoc(a\nb) blank()'],
  [
    '<<A<<\\B\na\nA\nb\n B \n\n',
    'operator(<<) word(A) operator(<<) word(\\B) operator(\n) heredoc(a\n) blank(A\n) heredoc(b\n) blank( B \n) operator(\n)',
  ],
  ['<<<A\nb', 'operator(<<<) word(A) operator(\n) word(b)'],
  ['<<;\nb', 'operator(<<) operator(;) operator(\n) word(b)'],
])('%j is split into the tokens %j', (text, tokens) => {
  const described = shellTokens(text).map(({ kind, raw }) => `${kind}(${raw})`);
  expect(described.join(' ')).toBe(tokens);
});

test.each([
  ["'a \"$B'c", "quote(') text(a \"$B) quote(') text(c)"],
  ["''", "quote(') quote(')"],
  ["'a", "quote(') text(a)"],
  ["$'a\\'b'", "quote($') text(a\\'b) quote(')"],
  ["$'a", "quote($') text(a)"],
  ['"\'$A_1\'"', 'quote(") text(\') variable($A_1) text(\') quote(")'],
  ['\\$A\\"', 'text(\\$A\\")'],
  ['$12$@$%', 'variable($1) text(2) variable($@) text($%)'],
  ['`a\\`b`c`d', 'command(`a\\`b`) text(c) command(`d)'],
  ['$((1))a((b))$((2', 'arithmetic($((1))) text(a((b))) arithmetic($((2)'],
  ['${a:-"}"${b}}c', 'braces(${a:-"}"${b}}) text(c)'],
  ['$(a (b) ")")c', 'command($(a (b) ")")) text(c)'],
  ['$(case a in b) (c);; esac)d', 'command($(case a in b) (c);; esac)) text(d)'],
  [
    '$(if a; then case a in b) c;; esac; fi)d',
    'command($(if a; then case a in b) c;; esac; fi)) text(d)',
  ],
  ['$(a; case a in b) c;; esac)d', 'command($(a; case a in b) c;; esac)) text(d)'],
  ['$(echo case)d', 'command($(echo case)) text(d)'],
  ['$(undo case)d', 'command($(undo case)) text(d)'],
  ['$(docker case)d', 'command($(docker case)) text(d)'],
])('%j is split into the parts %j', (text, parts) => {
  const described = shellParts(text).map(({ kind, raw }) => `${kind}(${raw})`);
  expect(described.join(' ')).toBe(parts);
});

test.each(['$(', '${'])('deeply nested %s is parsed without an error', (opening) => {
  const text = opening.repeat(20_000);
  expect(shellParts(text).map(({ raw }) => raw)).toEqual([text]);
});
