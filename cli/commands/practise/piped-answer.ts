/** `quorate practise … < answer`: parses stdin in the same way as `quorate grade` parses a file. */

import type { Registry } from '../../../core/plugin/loading/registry.ts';
import { throwBadAnswer } from '../../../features/interactive/exercise/answer.ts';
import { ScriptedIO } from '../../../features/interactive/exercise/scripted-io.ts';
import { parseSubmission } from '../../../features/interactive/exercise/submission.ts';

const LINE_FEED = 10;

export function pipedSubmissionIO(seed: number, registry: Registry): ScriptedIO {
  return new ScriptedIO(pipedLines(seed, registry), (text) => process.stdout.write(text));
}

/** Yields stdin's lines as they arrive, since the sender may wait for each line's output. @throws QuorateError */
async function* pipedLines(seed: number, registry: Registry): AsyncGenerator<string> {
  const chunks: Buffer[] = [];
  const parseBuffered = () => {
    const { lines, saved } = parseSubmission(Buffer.concat(chunks.splice(0)), [registry]);
    if (saved && saved.seed !== seed) throwBadAnswer(`it needs \`--seed ${saved.seed}\``);
    return lines;
  };
  for await (const chunk of process.stdin) {
    chunks.push(Buffer.from(chunk));
    if (chunks.at(-1)!.at(-1) === LINE_FEED) yield* parseBuffered();
  }
  yield* parseBuffered();
}
