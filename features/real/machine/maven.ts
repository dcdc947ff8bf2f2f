/** Fetches jars with the user's Maven, so that mirrors and proxies in its settings apply. */

import { spawn } from 'node:child_process';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import type { Software } from '../../../core/plugin/real.ts';
import { waitForExitError } from './isolated-network.ts';

const GOAL = 'org.apache.maven.plugins:maven-dependency-plugin:2.8:copy-dependencies';
const FILES_PER_PROGRESS_LINE = 50;

/** @throws QuorateError real/fetch-failed */
export async function fetchJars(
  name: string,
  software: Software,
  directory: string,
  onProgress: (text: string) => void,
): Promise<void> {
  const pom = join(directory, 'pom.xml');
  writeFileSync(pom, pomOf(software));
  const args = ['-B', '-f', pom, GOAL, '-DincludeScope=runtime', `-DoutputDirectory=${directory}`];
  const maven = spawn('mvn', args, { cwd: directory, stdio: ['ignore', 'pipe', 'pipe'] });
  let files = 0;
  let error: string | undefined;
  createInterface({ input: maven.stdout }).on('line', (line) => {
    if (line.includes('Downloaded') && ++files % FILES_PER_PROGRESS_LINE === 0)
      onProgress(`    ${files} files so far`);
    error ??= /\[ERROR\] (\S.*)/.exec(line)?.[1];
  });
  const why = await waitForExitError(maven);
  if (why !== undefined) throw new QuorateError('real/fetch-failed', { name, why: error ?? why });
  rmSync(pom);
  rmSync(join(directory, 'target'), { recursive: true, force: true });
}

function pomOf({ artifacts, without = [] }: Software): string {
  const exclusions = without
    .map((artifact) => `<exclusion>${coordinates(artifact)}</exclusion>`)
    .join('');
  const dependencies = artifacts.map(
    (artifact) =>
      `<dependency>${coordinates(artifact)}<exclusions>${exclusions}</exclusions></dependency>\n`,
  );
  return `<project><modelVersion>4.0.0</modelVersion>${coordinates('quorate:real:1')}
<packaging>pom</packaging><dependencies>\n${dependencies.join('')}</dependencies></project>\n`;
}

function coordinates(text: string): string {
  const tags = ['groupId', 'artifactId', 'version', 'classifier'];
  return text
    .split(':')
    .map((part, at) => `<${tags[at]}>${part}</${tags[at]}>`)
    .join('');
}
