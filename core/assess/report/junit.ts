/** The report as JUnit XML: a case for each service without a fault, and one for each row. */

import type { Block } from '../../report/blocks/block.ts';
import { drawBlocks } from '../../report/blocks/terminal.ts';
import { styleFor } from '../../report/style.ts';
import { element, xmlDocument } from '../../report/xml.ts';
import { badRow, brokenService, details, summary, understood } from './outline.ts';
import type { AssessReporter, AssessReporterOptions } from './reporter.ts';

export function junitReporter({ write }: AssessReporterOptions): AssessReporter {
  const textOf = (blocks: readonly Block[]) => drawBlocks(blocks, styleFor(false)).join('\n');
  return {
    onEnd({ assessment }) {
      const { path, broken, withoutFault, rows, interrupted } = assessment;
      const results = [
        ...broken.map((one) => ({
          name: `${one.service} works without a fault`,
          why: brokenService(one),
        })),
        ...[withoutFault ?? [], rows]
          .flat()
          .map((row) => ({ name: row.name, why: row.holds ? [] : badRow(row) })),
        ...(interrupted
          ? [{ name: 'all failures are played', why: [{ text: 'The run was stopped.' }] }]
          : []),
      ];
      const cases = results.map(({ name, why }) => {
        const message =
          why.flatMap((block) => ('text' in block ? block.text : [])).join(' ') || name;
        const failure =
          why.length > 0 ? [element('failure', { message, type: 'assess' }, textOf(why))] : [];
        return element('testcase', { name, classname: 'assess' }, ...failure);
      });
      const sums = {
        tests: cases.length,
        failures: results.filter(({ why }) => why.length > 0).length,
        errors: 0,
      };
      const all = textOf([
        ...understood(assessment),
        ...summary(assessment),
        ...details(assessment),
      ]);
      const suite = element(
        'testsuite',
        { name: path, ...sums },
        ...cases,
        element('system-out', {}, all),
      );
      write(xmlDocument(element('testsuites', { name: 'quorate assess', ...sums }, suite)));
    },
  };
}
