/**
 * Quotes the text that a step has fed to a command or written to a file.
 *
 * Such a text can be a bare secret, with no name beside it by which the reporters could recognise it. So only two kinds
 * are quoted: commands for a client's shell, and lists of hosts. The reader can look up the rest at the step's line.
 */

import { SECRET_MASK } from '../../../core/base/util/secret-names.ts';
import type { HostPlan } from '../../../core/plugin/cluster-plan.ts';
import type { StepInput } from '../../../core/result/failure-facts.ts';
import type { Step } from '../../../core/scenario/model.ts';

const MAX_CONTENT_LENGTH = 400;
const MAX_STDIN_LENGTH = 2_000;

const CLIENT_SHELL = /^(\S*\/)?(zkCli\.sh|hbase (shell|zkcli))\b/;
export const ABOUT_SECRETS = /pass|pwd|secret|token|cred|auth|login|digest|(?<!row)key/i;
const IP_ADDRESS = /^\d+(\.\d+){3}$/;

export function inputOf(step: Step | undefined, hosts: readonly HostPlan[]): StepInput | undefined {
  if (step?.verb === 'run') return stdinOf(step);
  if (step?.verb === 'write') return contentOf(step, hosts);
  return undefined;
}

function stdinOf({ text: command, stdin }: Step<'run'>): StepInput | undefined {
  if (!stdin) return undefined;
  if (stdin.length > MAX_STDIN_LENGTH || !CLIENT_SHELL.test(command))
    return { keyword: 'stdin', text: SECRET_MASK };

  const lines = stdin.split('\n').map((line) => (ABOUT_SECRETS.test(line) ? SECRET_MASK : line));
  return { keyword: 'stdin', text: lines.join('\n') };
}

function contentOf({ source }: Step<'write'>, hosts: readonly HostPlan[]): StepInput | undefined {
  const text = source.content ?? source.append;
  if (text === undefined || text.length > MAX_CONTENT_LENGTH) return undefined;

  const words = text.replace(/:\d{1,5}\b/g, '').match(/\S+/g) ?? [];
  const isHost = (word: string) => IP_ADDRESS.test(word) || hosts.some(({ name }) => name === word);
  if (!words.every(isHost)) return undefined;

  return { keyword: source.content === undefined ? 'append' : 'content', text };
}
