/** Shell I/O that reads its input from an iterator, such as the lines of an answer file. */

import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { type ShellInput, ShellIO } from '../shell/shell-io.ts';

export class ScriptedIO extends ShellIO {
  readonly isTerminal = false;
  readonly history: string[] = [];

  constructor(
    private readonly input: Iterator<string> | AsyncIterator<string>,
    protected readonly write: (text: string) => void = () => {},
  ) {
    super();
  }

  async read(): Promise<ShellInput> {
    this.endLine();
    const { done, value: line } = await this.input.next();
    if (done) return { key: '^D' };
    this.history.push(line);
    return { line };
  }

  async edit(_path: string, _text: string, editor: string): Promise<never> {
    throw new QuorateError('shell/needs-terminal', { flag: `\`${editor}\`` });
  }

  close(): void {
    this.endLine();
  }

  clear(): void {}
}
