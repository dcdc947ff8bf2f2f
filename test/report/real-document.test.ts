/** The HTML report of a search on a real service. */

import { expect, test } from 'vitest';
import { type ReportDocument, section } from '../../report/document/document.ts';
import { renderHtml } from '../../report/document/html.ts';

test('it is not called a simulation, and links to the page of a finding from its own directory', async () => {
  const document: ReportDocument = {
    command: 'explore',
    path: 'cluster.yaml',
    name: 'Redis',
    status: 'fail',
    verdict: '1 finding',
    scope: '',
    hasRealProcesses: true,
    scores: [],
    sections: section('Details', [
      { heading: 'lost-writes', page: 'findings #1/report.html', blocks: [] },
    ]),
    brief: { details: [], summary: [] },
    checks: [],
    json: { schema: '', data: {} },
    replays: async () => undefined,
  };
  const options = { colour: false, columns: 80, verbose: false, version: '1', file: 'out/a.html' };

  const html = await renderHtml(document, options);
  expect(html).not.toContain('Simulated');
  expect(html).toContain('href="../findings%20%231/report.html"');
});
