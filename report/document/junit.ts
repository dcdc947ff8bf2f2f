/** Renders a document as JUnit XML: a test case for each check, and the whole text as output. */

import { type JunitOutcome, junitDocument } from '../reporters/junit-xml.ts';
import type { DocumentCheck, RenderOptions, ReportDocument } from './document.ts';
import { renderPlainText } from './terminal.ts';

export function renderJunit(document: ReportDocument, { junitFormat }: RenderOptions): string {
  const { command, path, checks, verdict, scope, sections } = document;
  const panels = sections.map(({ title, blocks }) => ({ heading: title, blocks }));
  const output = renderPlainText([{ text: verdict }, { text: scope }, ...panels]);
  const cases = checks.map((check) => ({
    name: check.name,
    classname: command,
    outcome: outcomeOf(check, command),
  }));
  return junitDocument(`quorate ${command}`, [{ file: path, cases, output }], junitFormat);
}

function outcomeOf({ failure, skipped }: DocumentCheck, command: string): JunitOutcome | undefined {
  if (failure) {
    const details = renderPlainText(failure.blocks);
    return { kind: 'failure', message: failure.message, type: command, details };
  }
  return skipped === undefined ? undefined : { kind: 'skipped', message: skipped };
}
