/** Renders a document as JUnit XML: a test case for each check, and the whole text as output. */

import { element, type XmlElement, xmlDocument } from '../xml.ts';
import type { DocumentCheck, ReportDocument } from './document.ts';
import { renderPlainText } from './terminal.ts';

export function renderJunit(document: ReportDocument): string {
  const { command, path, checks, verdict, scope, sections } = document;
  const failures = checks.filter(({ failure }) => failure).length;
  const sums = { tests: checks.length, failures, errors: 0 };
  const panels = sections.map(({ title, blocks }) => ({ heading: title, blocks }));
  const text = renderPlainText([{ text: verdict }, { text: scope }, ...panels]);
  const output = element('system-out', {}, text);
  const cases = checks.map((check) => testCase(check, command));
  const suite = element('testsuite', { name: path, ...sums }, ...cases, output);
  return xmlDocument(element('testsuites', { name: `quorate ${command}`, ...sums }, suite));
}

function testCase({ name, failure, skipped }: DocumentCheck, command: string): XmlElement {
  const children: XmlElement[] = [];
  if (failure) {
    const attributes = { message: failure.message, type: command };
    children.push(element('failure', attributes, renderPlainText(failure.blocks)));
  } else if (skipped !== undefined) children.push(element('skipped', { message: skipped }));
  return element('testcase', { name, classname: command }, ...children);
}
