/** A renderer that throws does not cost the user the other reports. */

import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { openDocument } from '../../../cli/output/documents.ts';
import { discardOutputs } from '../../../core/base/output/outputs.ts';
import type { ReportDocument } from '../../../report/document/document.ts';

const DOCUMENT: ReportDocument = {
  command: 'assess',
  path: 'cluster.yaml',
  name: 'Cluster lab',
  status: 'pass',
  verdict: 'it survives',
  scope: 'One failure at a time.',
  scores: [],
  sections: [],
  brief: { details: [], summary: [] },
  checks: [],
  json: { schema: 'test', data: {} },
  replays: () => Promise.reject(new Error('no replays')),
};

test('the reports before and after a renderer that throws are saved', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-documents-'));
  onTestFinished(() => {
    discardOutputs();
    rmSync(directory, { recursive: true });
  });
  const reporter = ['json', 'html', 'markdown'].map((name) => ({
    name,
    file: join(directory, name),
  }));
  await expect(openDocument({ reporter })(DOCUMENT)).rejects.toMatchObject({
    code: 'reporter/threw',
  });
  expect(readdirSync(directory).sort()).toEqual(['json', 'markdown']);
  expect(readFileSync(join(directory, 'markdown'), 'utf8')).toContain('it survives');
});
