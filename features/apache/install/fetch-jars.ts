/** Fetches jars with the user's Maven, so that mirrors and proxies in its settings apply. */

import { spawn } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import type { Software } from '../../../core/plugin/real.ts';
import { waitForExitError } from '../../machine/tools/exit-error.ts';
import { optionalLibrariesIn, pomOf } from './pom.ts';

const COPY_JARS = 'org.apache.maven.plugins:maven-dependency-plugin:2.8:copy-dependencies';
const WRITE_EFFECTIVE_POM = 'org.apache.maven.plugins:maven-help-plugin:3.4.0:effective-pom';
const FILES_PER_PROGRESS_LINE = 50;

interface Download {
  readonly name: string;
  readonly directory: string;
  onProgress(text: string): void;
}

/** @throws QuorateError real/fetch-failed */
export async function fetchJars(
  name: string,
  software: Software,
  directory: string,
  onProgress: (text: string) => void,
): Promise<void> {
  const download = { name, directory, onProgress };
  const artifacts = [...software.artifacts];

  if (software.withOptionalLibraries)
    artifacts.push(...(await optionalLibrariesOf(software.artifacts[0]!, download)));

  const pom = join(directory, 'pom.xml');
  writeFileSync(pom, pomOf({ ...software, artifacts }));
  await runMaven(
    ['-f', pom, COPY_JARS, '-DincludeScope=runtime', `-DoutputDirectory=${directory}`],
    download,
  );
  rmSync(pom);
  rmSync(join(directory, 'target'), { recursive: true, force: true });
}

async function optionalLibrariesOf(artifact: string, download: Download): Promise<string[]> {
  const [emptyPom, effectivePom] = [
    join(download.directory, 'pom.xml'),
    join(download.directory, 'effective.xml'),
  ];

  // The Maven goal needs a project in its directory, even when it describes another artifact.
  writeFileSync(emptyPom, pomOf({ artifacts: [] }));
  await runMaven(
    [WRITE_EFFECTIVE_POM, `-Dartifact=${artifact}`, `-Doutput=${effectivePom}`],
    download,
  );

  const libraries = optionalLibrariesIn(readFileSync(effectivePom, 'utf8'));
  rmSync(effectivePom);
  return libraries;
}

async function runMaven(
  args: readonly string[],
  { name, directory, onProgress }: Download,
): Promise<void> {
  const maven = spawn('mvn', ['-B', ...args], {
    cwd: directory,
    stdio: ['ignore', 'pipe', 'pipe'],
  });

  let downloadedFiles = 0;
  let error: string | undefined;
  createInterface({ input: maven.stdout }).on('line', (line) => {
    if (line.includes('Downloaded')) {
      downloadedFiles++;
      if (downloadedFiles % FILES_PER_PROGRESS_LINE === 0)
        onProgress(`    ${downloadedFiles} files so far`);
    }
    error ??= /\[ERROR\] (\S.*)/.exec(line)?.[1];
  });

  const why = await waitForExitError(maven);
  if (why !== undefined) throw new QuorateError('real/fetch-failed', { name, why: error ?? why });
}
