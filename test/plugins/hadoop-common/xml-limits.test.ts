/** XML that would exhaust the stack or the memory is invalid input, with a place and a reason. */

import { expect, test } from 'vitest';
import { type IncludeReader, readHadoopXml } from '../../../core/stdlib/formats/hadoop-xml.ts';

const site = (inside: string) => `<configuration>\n${inside}</configuration>`;
const include = (name: string) => `<xi:include href="${name}"/>`;
const property = (value: string) => `<property><name>a</name><value>${value}</value></property>`;

function read(text: string, fileAt: (name: string) => string = () => '') {
  const reader: IncludeReader = (name) => ({ text: fileAt(name), include: reader });
  return readHadoopXml(text, reader);
}

const failure = (line: number, why: string) => ({
  failure: { line, why: expect.stringContaining(why) },
});

test('a file that includes itself through another is refused', () => {
  const files = (name: string) => site(include(name === 'a' ? 'b' : 'a'));
  expect(read(files('a'), files)).toMatchObject(failure(2, 'b: a includes itself'));
});

test('a file may be included twice, but includes that multiply are refused', () => {
  const twice = read(site(include('a').repeat(2)), () => site(property('1')));
  expect(twice).toMatchObject({ properties: { length: 2 } });
  const files = (name: string) => site(name.length > 40 ? '' : include(`${name}x`).repeat(2));
  expect(read(files('x'), files)).toMatchObject(failure(2, 'more than 200 includes'));
});

test('deep nesting is refused, but not many elements, nor tags in comments', () => {
  const deep = `${'<a b="/>">'.repeat(50_000)}${'</a>'.repeat(50_000)}`;
  expect(read(site(deep))).toMatchObject(failure(2, 'nested elements'));
  const wide = `<a/><!-- <a> -->${property('<![CDATA[<a>]]>')}`.repeat(600);
  expect(read(site(wide))).toMatchObject({ properties: { length: 600 } });
});

test('entities are expanded up to a limit, in their declarations and in the text', () => {
  const document = (levels: number, uses: number) => {
    const entities = Array.from(
      { length: levels },
      (_, at) => `<!ENTITY e${at + 1} "${`&e${at};`.repeat(10)}">`,
    );
    const value = `&e${levels};`.repeat(uses);
    return `<!DOCTYPE c [<!ENTITY e0 "x">${entities.join('')}]>\n${site(property(value))}`;
  };
  expect(read(document(1, 2))).toMatchObject({ properties: [{ value: 'x'.repeat(20) }] });
  expect(read(document(12, 1))).toMatchObject(failure(1, 'characters from the entities'));
  expect(read(document(6, 1_000))).toMatchObject(failure(3, 'characters from the entities'));
});
