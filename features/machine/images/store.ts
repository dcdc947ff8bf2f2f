/**
 * The cache of unpacked images, with one directory for each image id, and one for each layer. An image's files are hard
 * links to those of its layers.
 *
 * Learning the id means reading a whole archive, so the cache also has a symbolic link for each source: for a file, it
 * is named after the file's place, size and times, and for an engine, after the id that the engine reports.
 */

import {
  existsSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { describeFileError } from '../../../core/base/errors/file-reason.ts';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { displayPath } from '../../../core/base/util/paths.ts';
import type { ImagePlan } from '../../../core/plugin/declarations/containers.ts';
import { sh } from '../../../core/plugin/values/shell-words.ts';
import { cacheDirectory, withDraft } from '../tools/cache.ts';
import { type Archive, openArchive } from './archive.ts';
import { BadImage } from './bad-image.ts';
import { ensureIntact, isIntact } from './cache-entry.ts';
import { type EngineImage, findInEngine, saveFromEngine } from './engines.ts';
import { extractLayer, readLayer } from './layer.ts';
import { findVerified, type ImageConfig, type Manifest, readManifest } from './manifest.ts';
import { type Attributes, Unpacker } from './unpack.ts';

const ROOT = 'root';
const FACTS_FILE = 'image.json';
/** Part of each entry's name, so that one with other content is never used. */
const CACHE_FORMAT = 2;

export interface Image {
  readonly id: string;
  readonly config: ImageConfig;
  /** By path, parents first: the files that do not belong to root, or whose mode differs from that under `root`. */
  readonly attributes: Readonly<Record<string, Attributes>>;
  /** The directory with its files. */
  readonly root: string;
}

export interface LoadOptions {
  readonly onProgress?: (step: string) => void;
  /** Stops an unpacking. The load then fails with any error. */
  readonly signal?: AbortSignal;
  /** Set if this command has already checked the image's files, so that its runs need not do it again. */
  readonly isChecked?: boolean | undefined;
}

type ImageSource = Pick<ImagePlan, 'reference' | 'isName' | 'path'>;

/** @throws QuorateError services/no-image, services/bad-image, services/image-platform, real/no-cache */
export async function loadImage(source: ImageSource, options: LoadOptions = {}): Promise<Image> {
  const { reference, isName, path } = source;
  const inEngine = isName ? await findInEngine(reference) : undefined;
  if (!inEngine && !existsSync(path)) throw missingImageError(source);

  try {
    const link = cacheDirectory('image-source', [CACHE_FORMAT, inEngine ?? identityOf(path)]);
    const isUsable = options.isChecked ? existsSync(join(link, FACTS_FILE)) : isIntact(link);
    if (!isUsable) {
      const directory = await withDraft(link, (scratch) =>
        importImage({ ...source, inEngine, scratch }, options),
      );
      remember(link, directory);
    }

    const directory = realpathSync(link);
    const facts = JSON.parse(readFileSync(join(directory, FACTS_FILE), 'utf8'));
    return { ...facts, root: join(directory, ROOT) };
  } catch (error) {
    const isAboutFileSystem = (error as NodeJS.ErrnoException).syscall !== undefined;
    if (!(error instanceof BadImage) && !isAboutFileSystem) throw error;
    const why = error instanceof BadImage ? error.message : describeFileError(error);
    throw new QuorateError('services/bad-image', { image: reference, why });
  }
}

function missingImageError({ reference, path }: ImageSource): QuorateError {
  const file = displayPath(process.cwd(), path);
  const [from, to] = [`docker://${reference}`, `docker-archive:${file}`];
  const copy = String(sh`mkdir -p ${dirname(file)} && skopeo copy ${from} ${to}`);
  return new QuorateError('services/no-image', { image: reference, path: file, copy });
}

/** In a directory, every change of the image rewrites the file that lists it. */
function identityOf(path: string): string[] {
  const files = [path, join(path, 'index.json'), join(path, 'manifest.json')];
  return files.filter(existsSync).map((file) => {
    const { dev, ino, size, ctimeNs } = statSync(file, { bigint: true });
    return [file, dev, ino, size, ctimeNs].join();
  });
}

interface Import extends ImageSource {
  readonly inEngine: EngineImage | undefined;
  readonly scratch: string;
}

/** Resolves with the image's directory in the cache. */
async function importImage(
  { reference, path, inEngine, scratch }: Import,
  options: LoadOptions,
): Promise<string> {
  const { onProgress, signal } = options;
  const [exported, copies] = [join(scratch, 'saved.tar'), join(scratch, 'files')];
  onProgress?.(
    inEngine ? `exporting ${reference} from ${inEngine.engine}` : `reading ${reference}`,
  );
  if (inEngine) await saveFromEngine(inEngine, exported, signal);

  mkdirSync(copies);
  const archive = await openArchive(inEngine ? exported : path, copies, signal);
  const manifest = await readManifest(archive, reference);

  const directory = cacheDirectory('image', [CACHE_FORMAT, manifest.id]);
  await ensureIntact(directory, (draft) => unpack(archive, manifest, reference, draft, options));
  return directory;
}

async function unpack(
  archive: Archive,
  { id, config, layers }: Manifest,
  reference: string,
  directory: string,
  { onProgress, signal }: LoadOptions,
): Promise<void> {
  const unpacker = new Unpacker(join(directory, ROOT));
  for (const [at, { name, diffId }] of layers.entries()) {
    const layer = cacheDirectory('layer', [CACHE_FORMAT, diffId]);
    await ensureIntact(layer, async (draft) => {
      const title = `layer ${at + 1}/${layers.length}`;
      onProgress?.(`unpacking ${title} of ${reference}`);
      const digest = await extractLayer(await findVerified(archive, name), title, draft, signal);
      if (digest !== diffId) throw new BadImage(`${title} does not match its digest`);
    });
    unpacker.applyLayer(readLayer(layer));
  }

  const attributes = unpacker.lostAttributes;
  writeFileSync(join(directory, FACTS_FILE), JSON.stringify({ id, config, attributes }));
}

function remember(link: string, directory: string): void {
  // The link is dangling if somebody has removed only the image.
  if (!existsSync(link)) rmSync(link, { force: true });
  try {
    symlinkSync(basename(directory), link);
  } catch (error) {
    const isMadeByOtherRun = (error as NodeJS.ErrnoException).code === 'EEXIST';
    if (!isMadeByOtherRun) throw error;
  }
}
