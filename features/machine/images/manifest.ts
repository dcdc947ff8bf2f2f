/** Finds the configuration and the layers of an image in an OCI layout, or in the format of `docker save`. */

import { readFileSync, statSync } from 'node:fs';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { unique, uniqueBy } from '../../../core/base/util/lists.ts';
import { isRecord } from '../../../core/base/util/records.ts';
import type { Archive } from './archive.ts';
import { BadImage, IMAGE_LIMITS } from './bad-image.ts';
import { digestOfFile } from './tar-file.ts';

/** The architectures that Go names differently from Node. */
const ARCHITECTURES: Readonly<Record<string, string>> = { x64: 'amd64', ppc64: 'ppc64le' };
const THIS_PLATFORM = `linux/${ARCHITECTURES[process.arch] ?? process.arch}`;
/** BuildKit lists an image's attestations as if they were images for this platform. */
const ATTESTATION_PLATFORM = 'unknown/unknown';
/** A blob is named after its digest, as are the configuration and the layers in some archives of the older format. */
const DIGEST_IN_NAME = /^(?:blobs\/sha256\/|sha256:)?([0-9a-f]{64})(?:\.json)?$/;

/** The settings for a container, under the names of the OCI image specification. */
export interface ImageConfig {
  readonly Entrypoint?: readonly string[] | null;
  readonly Cmd?: readonly string[] | null;
  readonly Env?: readonly string[] | null;
  readonly User?: string;
  readonly WorkingDir?: string;
  readonly StopSignal?: string;
  readonly Volumes?: Readonly<Record<string, unknown>> | null;
}

export interface Manifest {
  readonly id: string;
  readonly config: ImageConfig;
  /** Lowest first. `diffId` is the digest of the uncompressed layer. */
  readonly layers: readonly { readonly name: string; readonly diffId: string }[];
}

interface Platform {
  readonly os?: string;
  readonly architecture?: string;
}

interface Descriptor {
  readonly digest: string;
  readonly platform?: Platform;
}

/** An index has `manifests`, and a manifest has the other two. */
interface OciDocument {
  readonly manifests?: readonly Descriptor[];
  readonly config: Descriptor;
  readonly layers: readonly Descriptor[];
}

/** An item of manifest.json. It has the names of files in the archive. */
interface Listing {
  readonly Config: string;
  readonly Layers: readonly string[];
}

interface ConfigDocument extends Platform {
  readonly config?: ImageConfig | null;
  readonly rootfs: { readonly diff_ids: readonly string[] };
}

/** @throws BadImage, QuorateError services/image-platform */
export async function readManifest(archive: Archive, image: string): Promise<Manifest> {
  try {
    const listings = uniqueBy(await listImages(archive), ({ Config }) => Config);
    const images = await Promise.all(listings.map((listing) => readListed(archive, listing)));
    if (images.length === 0) throw new BadImage('it has no image');

    const [found, another] = images.filter(({ platform }) => platform === THIS_PLATFORM);
    if (another) throw new BadImage('it has several images');
    if (found) return found;

    const platforms = unique(images.map(({ platform }) => platform)).join(', ');
    const facts = { image, found: platforms, wanted: THIS_PLATFORM };
    throw new QuorateError('services/image-platform', facts);
  } catch (error) {
    // A missing field, or one of the wrong type.
    if (error instanceof TypeError) throw new BadImage('its manifest is malformed');
    throw error;
  }
}

/** Newer releases of Docker write both formats. Only manifest.json is sure to list just what the archive contains. */
async function listImages(archive: Archive): Promise<readonly Listing[]> {
  if (archive('index.json') && !archive('manifest.json')) return listInIndex(archive, 'index.json');
  if (archive('manifest.json')) return readDocument<Listing[]>(archive, 'manifest.json');
  throw new BadImage('it has neither manifest.json nor index.json');
}

async function listInIndex(archive: Archive, name: string): Promise<Listing[]> {
  const { manifests, config, layers } = await readDocument<OciDocument>(archive, name);
  if (!manifests) return [{ Config: blobName(config), Layers: layers.map(blobName) }];

  // An index may list platforms that were not copied.
  const present = manifests.filter(
    (item) => archive(blobName(item)) && platformOf(item.platform) !== ATTESTATION_PLATFORM,
  );
  const nested = await Promise.all(present.map((item) => listInIndex(archive, blobName(item))));
  return nested.flat();
}

async function readListed(
  archive: Archive,
  { Config, Layers }: Listing,
): Promise<Manifest & { readonly platform: string }> {
  const document = await readDocument<ConfigDocument>(archive, Config);
  const diffIds = document.rootfs.diff_ids;
  if (diffIds.length !== Layers.length)
    throw new BadImage(`it lists ${Layers.length} layers, but ${diffIds.length} digests`);

  return {
    id: await digestOfFile(archive(Config)!),
    config: document.config ?? {},
    layers: Layers.map((name, at) => ({ name, diffId: diffIds[at]! })),
    platform: platformOf(document),
  };
}

function platformOf({ os, architecture }: Platform = {}): string {
  return `${os}/${architecture}`;
}

function blobName({ digest }: Descriptor): string {
  if (!digest.startsWith('sha256:')) throw new BadImage(`\`${digest}\` is no SHA-256 digest`);
  return `blobs/${digest.replace(':', '/')}`;
}

async function readDocument<T>(archive: Archive, name: string): Promise<T> {
  const path = await findVerified(archive, name);
  const { documentMebibytes } = IMAGE_LIMITS;
  if (statSync(path).size > documentMebibytes * 2 ** 20)
    throw new BadImage(`${name} has more than ${documentMebibytes} MiB`);

  try {
    const document: unknown = JSON.parse(readFileSync(path, 'utf8'));
    if (isRecord(document) || Array.isArray(document)) return document as T;
  } catch {}
  throw new BadImage(`${name} is no JSON document`);
}

/** Returns the path of a file, after checking the digest in its name, if there is one. @throws BadImage */
export async function findVerified(archive: Archive, name: string): Promise<string> {
  const path = archive(name);
  if (path === undefined) throw new BadImage(`it lacks ${name}`);

  const [, hex] = DIGEST_IN_NAME.exec(name) ?? [];
  if (hex !== undefined && (await digestOfFile(path)) !== `sha256:${hex}`)
    throw new BadImage(`${name} does not match its digest`);
  return path;
}
