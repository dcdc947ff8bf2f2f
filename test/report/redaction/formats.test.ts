/** What each file format keeps and loses. The reducers here hide every value whose key is not `read`. */

import { describe, expect, test } from 'vitest';
import { redactJaas, redactKerberos } from '../../../report/redaction/login-files.ts';
import { createQuotableLineTest } from '../../../report/redaction/quotable.ts';
import { Secrets } from '../../../report/redaction/secrets.ts';
import { applyEdits } from '../../../report/redaction/text-edits.ts';
import { redactXml } from '../../../report/redaction/xml.ts';
import { YamlFile } from '../../../report/redaction/yaml.ts';

const reduceValue = (key: string, value: string) => (key === 'read' ? value : '?');

test('edits are applied in text order, and one that overlaps an earlier edit is dropped', () => {
  const edit = (start: number, end: number, text: string) => ({ start, end, text });
  const edits = [edit(4, 5, 'E'), edit(0, 2, 'A'), edit(1, 3, 'B'), edit(2, 3, 'C')];
  expect(applyEdits('abcdef', edits)).toBe('ACdEf');
});

test.each([
  [
    'a.DigestLoginModule required username="u" password="p";',
    'a.DigestLoginModule required username="u" password="hidden-1";',
  ],
  [
    "a.Krb5LoginModule  optional keyTab = '/k' principal=p ticketCache=c pin = 7;",
    "a.Krb5LoginModule  optional keyTab = '/k' principal=p ticketCache=c pin = hidden-1;",
  ],
  ['a.Krb5LoginModuleX REQUIRED username=u;', 'a.Krb5LoginModuleX REQUIRED username=hidden-1;'],
  ['username=u', 'username=hidden-1'],
  [
    'a.Krb5LoginModule required x=1; b.Other required principal=p;',
    'a.Krb5LoginModule required x=hidden-1; b.Other required principal=hidden-2;',
  ],
  ["a=\"b\\\" c\" 'd e'='f\\' g' h=\"i", "a=\"hidden-1\" 'd e'='hidden-2' h=hidden-3"],
  ['a=true b="FALSE" c=untrue d=trueish', 'a=true b="FALSE" c=hidden-1 d=hidden-2'],
  ['a="x//y" // b=c\n/* d\ne */ f=true /* g', 'a="hidden-1" \n\n f=true '],
])('a JAAS file is redacted: %j', (text, reduced) => {
  expect(redactJaas(text, new Secrets())).toBe(reduced);
});

test.each([
  ['  # a\r\n; b\r[realms]\n', '\n\n[realms]\n'],
  [' LAB = { \n  kdc = m1 # 1\n }\ninclude /a', ' LAB = { \n  kdc = m1 # 1\n }\ninclude /a'],
  ['  admin_server*  =  m1:749 ', '  admin_server*  =  not-read'],
  ['no setting [here]', 'not-read'],
  ['  [realms]\n  \nlemon }', '  [realms]\n  \nnot-read'],
  ['a = { b }\nc=', 'a = not-read\nc=not-read'],
  ...[
    'default_realm',
    'default_ccache_name',
    'ticket_lifetime',
    'renew_lifetime',
    'max_life',
    'max_renewable_life*',
  ].map((key) => [`${key}=a`, `${key}=a`]),
])('a krb5.conf file is redacted: %j', (text, reduced) => {
  expect(redactKerberos(text)).toBe(reduced);
});

test.each([
  ['<name>any.key</name><value>known</value>', true],
  ['<value>known other</value>', false],
  ['<?xml version="1.0"?><configuration xmlns:xi="x"><xi:include href="a"/><br/>', true],
  ['  - any.key: known', true],
  ['{ "any": known, more : 999 }', true],
  ['any:', true],
  ['any=', false],
  ['any==known', false],
  ['any:known', false],
  ['any=1000', false],
  ['any=é', false],
  ['db.password=known', false],
  ['any=known # raised to (30) seconds', true],
  ['# was Zq9x', false],
  ['# was 1234', false],
  ['any=123', true],
  ['any=a123', false],
  ['other any=known', false],
  ['<description>a note</description> other', false],
  ['# was a@b', false],
  ['# the keyboard', true],
  ['# the login is lemon', false],
  ['any=known#lemon', false],
  ['<!-- a note --> other', false],
  ['<!-- a note that goes on', true],
  ['<description>Seconds to wait', true],
])('a patch may quote %j: %s', (line, isQuotable) => {
  expect(createQuotableLineTest('known')(line)).toBe(isQuotable);
});

describe('XML', () => {
  const property = (name: string, value: string, more = '') =>
    `<property><name>${name}</name><value>${value}</value>${more}</property>`;
  const file = (inside: string) => `<configuration>${inside}</configuration>`;
  const reduced = (text: string) =>
    redactXml(text, {
      redactValue: reduceValue,
      keeps: (written) => written.includes('quoted'),
      include: () => undefined,
    });

  test.each([
    property(' read ', 'a &amp; b', '<final>true</final>'),
    property('other', 'quoted'),
    '\n  <!-- quoted -->\n',
    `<!-- ${property('read', 'a')}\n-->`,
  ])('XML redaction keeps %j', (inside) => {
    const text = `<?xml version="1.0"?>\n<?xml-stylesheet href="a"?>\n${file(inside)}`;
    expect(reduced(text)).toBe(text);
  });

  test.each([
    [property('other', 'a\nb'), property('other', '?', '\n')],
    [property('read', 'a<!-- b -->'), property('read', 'a')],
    [property('read', '<!-- b -->'), property('read', '')],
    [property('read', 'a\n<![CDATA[<]]><b/>'), property('read', 'a\n&lt;')],
    [property('read', 'a', '<description>b\nc</description>'), property('read', 'a', '\n')],
    [property('other', 'a', '<final>true</final>'), property('other', '?', '<final>true</final>')],
    [property('read', 'a', '<!-- b --><source>c</source>'), property('read', 'a')],
    ['<property><value>a</value></property>', '<property><value>?</value></property>'],
    [`<!-- a ${property('read', 'a')}--><!--${property('read', 'a')} b -->`, ''],
    [`<!-- a\nb -->text<!--${property('other', 'a')}-->`, '\n'],
    [
      '<property><name>read</name><value>a</value><name>other</name></property>',
      '<property><name>read</name><value>?</value><name>other</name></property>',
    ],
  ])('XML redaction rewrites %j', (inside, expected) => {
    expect(reduced(file(inside))).toBe(file(expected));
  });

  test.each([
    `<!DOCTYPE configuration []>${file(property('other', 'lemon'))}`,
    file('<property  name="other" value="lemon"/>'),
  ])('XML redaction regenerates a file with unusual syntax: %s', (text) => {
    expect(reduced(text)).toMatch(/<name>other<\/name>\s*<value>\?<\/value>/);
  });

  test('XML redaction keeps nothing from a malformed file', () => {
    expect(reduced(file('<property>lemon'))).not.toMatch(/lemon|property/);
  });
});

describe('YAML', () => {
  const reduced = (text: string) =>
    new YamlFile(text).redact({
      redactText: (file, lines) => lines.replaceAll('lemon', file).replace(/^#.*/gm, ''),
      redactValue: (file, key, value) => (key === 'read' ? value : `${file}/${key}`),
    });

  test.each([
    ['conf: { f: { read: a, b: c } }', 'conf: { f: { read: a, b: "f/b" } }'],
    [
      'cluster: { conf: [{ f: { a: { b: 1 } } }] }',
      'cluster: { conf: [{ f: { a: { b: "f/b" } } }] }',
    ],
    [
      'hosts: { m: { conf: { f: { <<: { b: c } } } } }',
      'hosts: { m: { conf: { f: { <<: { b: "f/b" } } } } }',
    ],
    [
      'programs: { p: { env: { A: b }, args: c } }',
      'programs: { p: { env: { A: "undefined/A" }, args: c } }',
    ],
    ['x: &x { b: c }\nconf: { f: *x }', 'x: &x { b: "f/b" }\nconf: { f: *x }'],
    ['conf: { f: "lemon\\n" }', 'conf: { f: "f\\n" }'],
    ['conf:\n  f: |\n    a lemon\n\n    b\nname: n', 'conf:\n  f: |\n    a f\n\n    b\nname: n'],
    ['conf:\n  f: |-\n    lemon\nname: n', 'conf:\n  f: |-\n    f\nname: n'],
    ['conf:\n  f: >-\n    lemon\nname: n', 'conf:\n  f: "f\\n"\n\nname: n'],
    ['conf:\n  f: |\n    # a\n      b\nname: n', 'conf:\n  f: "\\n  b\\n"\n\n\nname: n'],
    ['conf: { f: { b: c, b: d } }', 'conf: { f: { b: "f/b", b: "f/b" } }'],
    ['conf:\n  f: |\n    lemon', 'conf:\n  f: |\n    f\n'],
    [
      'conf:\n  f:\n    b: |\n      c\n      d\nname: n',
      'conf:\n  f:\n    b: |\n      f/b\n\nname: n',
    ],
    ['conf:\n  f: |2\n    lemon\nname: n', 'conf:\n  f: "f\\n"\n\nname: n'],
    ['# a\nhosts: [m] # b\nname: "# c"', '\nhosts: [m] \nname: "# c"'],
    [
      '# a\ncluster:\n  hosts: [m] # b\n  name: n\ntimeline: [] # c',
      '# a\ncluster:\n  hosts: [m] \n  name: n\ntimeline: [] # c',
    ],
  ])('YAML redaction rewrites %j', (text, expected) => {
    expect(reduced(text)).toBe(expected);
  });

  test.each([
    'conf: { f: ./lemon }',
    'conf: ./lemon',
    'timeline: [{ conf: { f: { b: c } }, env: { A: b } }] # a',
    'steps: [] # a',
    'cluster: ./a.yaml # a',
    'hosts: { cluster: { m: { conf: { f: { b: c } } } } }',
    'note: |\n  # a\n',
  ])('YAML redaction keeps %j', (text) => {
    expect(reduced(text)).toBe(text);
  });

  test('YAML redaction distinguishes step values from configuration values', () => {
    const text =
      'conf: { f: { a: b } }\nprograms: { p: { env: { A: c } } }\ntimeline: [{ run: d }, e]';
    expect(new YamlFile(text).otherValues).toEqual(['d', 'e']);
  });
});
