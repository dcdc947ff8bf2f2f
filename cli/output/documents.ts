/** Opens the `--reporter`s of a command whose report is one document. */

import { QuorateError, throwAll } from '../../core/base/errors/quorate-error.ts';
import { commitOutputs } from '../../core/base/output/outputs.ts';
import { didYouMean } from '../../core/plugin/values/names.ts';
import { formatList } from '../../core/plugin/values/problem.ts';
import { packageVersion } from '../../core/scenario/version.ts';
import type { ReportDocument } from '../../report/document/document.ts';
import { RENDERERS, type Renderer } from '../../report/document/renderers.ts';
import type { SecretMask } from '../../report/redaction/secret-mask.ts';
import { reporterError } from '../../report/reporters/custom.ts';
import type { RunFlags } from '../flags/run-flags.ts';
import { DEFAULT_REPORTERS, displayOptions, openWriter } from './outputs.ts';

export type DocumentFlags = Pick<RunFlags, 'reporter' | 'junitFormat' | 'verbose' | 'color'>;

/** Opens the files immediately, so that an invalid path is reported before the work starts. */
export function openDocument(flags: DocumentFlags): (document: ReportDocument) => Promise<void> {
  const choices = flags.reporter ?? DEFAULT_REPORTERS;
  const renderers = choices.map(({ name }) => findRenderer(name));
  const outputs = choices.map(({ name, file }, at) => {
    const options = { ...displayOptions(file, flags), version: packageVersion(), file };
    return { name, render: renderers[at]!, options, write: openWriter({ name, file }) };
  });

  return async (document) => {
    const errors: QuorateError[] = [];
    for (const { name, render, options, write } of outputs) {
      try {
        write(await render(document, options));
      } catch (error) {
        errors.push(reporterError(name, `\`${document.command}\``, error));
      }
    }

    // A command that throws discards its outputs, so the finished reports are saved first.
    if (errors.length > 0) throwAll([...errors, ...commitOutputs(true)]);
  };
}

/** Masks the secrets that the user's steps bring into a document and its replays. */
export function maskedDocument(document: ReportDocument, mask: SecretMask): ReportDocument {
  if (mask.secrets.size === 0) return document;
  const replays = async () => {
    const replayFiles = await document.replays();
    return (
      replayFiles && {
        ...replayFiles,
        files: mask.inReplayedFiles(replayFiles.files),
        isReduced: true,
      }
    );
  };
  return { ...mask.inData(document), replays };
}

/** @throws QuorateError command-line/bad-choice */
function findRenderer(name: string): Renderer {
  const renderer = RENDERERS.get(name);
  if (renderer) return renderer;
  const names = [...RENDERERS.keys()];
  const parameters = { text: name, what: 'reporter', choices: formatList(names, 'or') };
  throw new QuorateError('command-line/bad-choice', parameters, didYouMean(name, names));
}
