/** `configure`: reads a configuration file from each host, changes keys, and saves it. For a program, tells each host how to start it. */

import { msg } from '../../base/errors/message.ts';
import type { ConfigurationFile } from '../../plugin/declarations/define.ts';
import { expandPlaceholders } from '../../plugin/values/placeholders.ts';
import type { StartChange } from '../../simulator/host/process/start-changes.ts';
import type { Release } from '../../simulator/host/release.ts';
import {
  removeProperty,
  removeXmlProperty,
  setProperty,
  setXmlProperty,
} from '../../stdlib/formats/edit-keys.ts';
import { readHadoopXml } from '../../stdlib/formats/hadoop-xml.ts';
import { selectHosts } from '../assertions/skipped-members.ts';
import { StepFailure } from '../failure-draft.ts';
import type { StepOutcome } from '../outcome.ts';
import type { RunningStep, StepContext } from './step-context.ts';
import { saveFile } from './write.ts';

/** Sets a configuration key, or removes the key if there is no value. */
type Change = readonly [key: string, value?: string];

export async function runConfigure(running: RunningStep<'configure'>): Promise<StepOutcome> {
  const { context, step, scope } = running;
  if (step.start) return changeStart(running, step.start);

  const file = context.registry.configurationFiles.get(step.file)!.definition;
  const fill = (text: string) => expandPlaceholders(text, scope.names.text);
  const changes = [
    ...Object.entries(step.set).map(([key, value]): Change => [fill(key), fill(value)]),
    ...step.unset.map((key): Change => [fill(key)]),
  ];

  const hosts = selectHosts(running);
  for (const host of hosts) {
    const conf = context.scenario.cluster.hosts.find(({ name }) => name === host)?.conf[step.file];
    await context.edits.exclusively(`${host}:${file.path}`, async () => {
      await editFile(context, host, file, file.path, changes);
      // Remove the keys from included files, where they would stay in effect or override the new values.
      const removals = changes.map(([key]): Change => [key]);
      for (const path of Object.keys(conf?.includes ?? {})) {
        await editFile(context, host, file, path, removals);
      }
    });
  }

  return { hosts };
}

function changeStart(running: RunningStep<'configure'>, { args, env }: StartChange): StepOutcome {
  const { context, step, scope } = running;

  // The other placeholders, such as `dir`, are filled in when a real process starts.
  const fill = (text: string) =>
    expandPlaceholders(text, (name, field) =>
      scope.names.has(name)
        ? scope.names.text(name, field)
        : `\${{ ${field ? `${name}.${field}` : name} }}`,
    );

  const variables = Object.entries(env).map(([name, value]) => [fill(name), value && fill(value)]);
  const change = { ...(args && { args: args.map(fill) }), env: Object.fromEntries(variables) };
  const hosts = selectHosts(running);
  for (const host of hosts)
    context.timeline.send(host, { verb: 'change-start', program: step.file, change });
  return { hosts };
}

async function editFile(
  context: StepContext,
  host: string,
  file: ConfigurationFile,
  path: string,
  changes: readonly Change[],
): Promise<void> {
  const before = await readFile(context, host, path);
  const parsed = file.format === 'hadoop-xml' && before.trim() !== '' && readHadoopXml(before);
  if (parsed && 'failure' in parsed) {
    const { why } = parsed.failure;
    throw new StepFailure(msg`[invalid-xml] ${path} on ${host} is not valid XML: ${why}`);
  }

  const { release } = context.scenario.cluster.hosts[0]!;
  const after = changes.reduce((text, change) => applyChange(file, text, change, release), before);
  // Save the main file even if unchanged, so that the step fails on a powered-off host, where only saving fails.
  if (after !== before || path === file.path) await saveFile(context, host, path, after, false);
}

function applyChange(
  file: ConfigurationFile,
  text: string,
  [key, value]: Change,
  release: Release | undefined,
): string {
  if (file.format === 'properties') {
    return value === undefined ? removeProperty(text, key) : setProperty(text, key, value);
  }

  const renamed = Object.entries(file.renamed ?? {});
  const current = renamed.find(([old]) => old === key)?.[1] ?? key;
  const names = [current, ...renamed.flatMap(([old, name]) => (name === current ? old : []))];

  // A property that is not in the file yet is added under `names[0]`. For an old release, that must be the former name.
  if (release?.formerNames?.[current] === key) names.unshift(key);
  return value === undefined ? removeXmlProperty(text, names) : setXmlProperty(text, names, value);
}

/** Reads a file from a host. Returns an empty string if the file is missing. */
async function readFile(context: StepContext, host: string, path: string): Promise<string> {
  const probe = context.probes.ask({ kind: 'file', host, path });
  await context.timeline.until(() => probe.answered || undefined);
  context.probes.forget(probe);
  const content = (probe.answer as { content?: string | Uint8Array } | null)?.content ?? '';
  return typeof content === 'string' ? content : new TextDecoder().decode(content);
}
