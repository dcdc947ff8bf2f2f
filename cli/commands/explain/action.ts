/** Implements `quorate explain`: loads, expands and prints. Nothing is simulated. */

import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { didYouMean, findHostByName } from '../../../core/plugin/values/names.ts';
import { formatList } from '../../../core/plugin/values/problem.ts';
import { explainCluster, explainScenario } from '../../../core/scenario/explain/explain.ts';
import type { Explanation } from '../../../core/scenario/explain/explanation.ts';
import { loadProject } from '../../../features/project/load-project.ts';
import { formatExplanation, formatHostsOnly } from '../../../report/explanation.ts';
import { maskOfFiles } from '../../../report/redaction/secret-mask.ts';
import { prepareWidths } from '../../../report/text/width.ts';
import type { RunFlags } from '../../flags/run-flags.ts';
import { CommandOutput } from '../../output/command-output.ts';
import { toReportedError } from '../../output/errors.ts';

interface ExplainFlags extends Pick<RunFlags, 'color' | 'name' | 'param' | 'software'> {
  readonly host?: string;
  readonly json?: boolean;
}

const DEFAULT_COLUMNS = 80;

/** Returns the exit code: 2 if a file is invalid or there is nothing to explain. */
export async function explainCommand(
  paths: readonly string[],
  flags: ExplainFlags,
): Promise<number> {
  const loaded = await loadProject(paths, { params: flags.param, software: flags.software });
  const page = new CommandOutput(flags.color);
  await page.problems(loaded);

  const explanations = loaded.loaded.map((item) =>
    'cluster' in item ? explainScenario(item) : explainCluster(item),
  );
  const selected = flags.name
    ? explanations.filter(({ name }) => flags.name!.test(name))
    : explanations;
  const error = selectionError(explanations, selected, flags);
  if (error) page.errors([toReportedError(error)]);

  const mask = maskOfFiles(loaded);
  const shown = error
    ? []
    : mask.inData(selected).map((explanation) => onlyHost(explanation, flags.host));
  if (flags.json) page.json(shown);
  else await print(shown, flags, page);
  return error || loaded.problems.length > 0 ? 2 : 0;
}

function selectionError(
  explanations: readonly Explanation[],
  selected: readonly Explanation[],
  { name, host }: ExplainFlags,
): QuorateError | undefined {
  if (explanations.length === 0) return undefined;
  if (name && selected.length === 0) {
    const names = formatList(explanations.map((explanation) => explanation.name));
    return new QuorateError('command-line/no-such-name', { name: `\`${name.text}\``, names });
  }

  const hosts = [...new Set(selected.flatMap(hostNames))];
  if (host === undefined || findHostByName(host, hosts) !== undefined) return undefined;

  const hint = didYouMean(host, hosts);
  return new QuorateError('command-line/no-such-host', { host, hosts: formatList(hosts) }, hint);
}

function hostNames({ hosts }: Explanation): string[] {
  return hosts.map(({ name }) => name);
}

function onlyHost(explanation: Explanation, host: string | undefined): Explanation {
  if (host === undefined) return explanation;
  const hostName = findHostByName(host, hostNames(explanation));
  return { ...explanation, hosts: explanation.hosts.filter(({ name }) => name === hostName) };
}

async function print(shown: readonly Explanation[], flags: ExplainFlags, page: CommandOutput) {
  await prepareWidths(JSON.stringify(shown));
  const columns = process.stdout.columns ?? DEFAULT_COLUMNS;
  const draw = flags.host === undefined ? formatExplanation : formatHostsOnly;
  for (const [at, explanation] of shown.entries()) {
    if (at > 0) page.print(['', '']);
    page.print(draw(explanation, { style: page.style, columns }));
  }
}
