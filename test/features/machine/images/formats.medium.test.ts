/** The forms in which tools write an image, and the damaged archives that must give an error of ours. */

import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync, zstdCompressSync } from 'node:zlib';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import '../../../support/seed.ts';
import { QuorateError } from '../../../../core/base/errors/quorate-error.ts';
import { loadImage } from '../../../../features/machine/images/store.ts';
import {
  ARCHITECTURE,
  configOf,
  digestOf,
  dockerFiles,
  type Entry,
  tarOf,
} from '../../services/members/containers/archives.ts';
import { imageProject } from '../../services/members/containers/support.ts';

const LAYER = await tarOf([{ name: 'a', text: 'one' }]);

function setUp() {
  const project = imageProject();
  // A sync waits for the whole file system, and these tests load hundreds of images.
  project.standIn('sync', '');
  const path = join(project.root, 'image.tar');
  const loadBytes = (archive: Buffer) => {
    writeFileSync(path, archive);
    return loadImage({ reference: 'image.tar', isName: false, path });
  };
  const load = async (files: readonly Entry[]) => loadBytes(await tarOf(files));
  return { ...project, load, loadBytes };
}

describe('a tar file', () => {
  const loadLayer = (layer: Buffer, stored = layer) =>
    setUp().load(dockerFiles([stored], configOf([layer])));
  /** Zstandard's readers pass over such a frame. */
  const SKIPPABLE_FRAME = Buffer.from('502a4d1802000000abcd', 'hex');

  test.each<[string, (parts: Buffer[]) => Buffer[]]>([
    ['as it is', (parts) => parts],
    ['in several members of gzip', (parts) => parts.map((part) => gzipSync(part))],
    [
      'in several frames of Zstandard',
      (parts) => parts.flatMap((part) => [SKIPPABLE_FRAME, zstdCompressSync(part)]),
    ],
  ])('ends at its end marker, stored %s', async (_, store) => {
    const index = await tarOf([{ name: 'stargz.index.json', text: '{}' }]);
    const parts = [LAYER.subarray(0, 700), LAYER.subarray(700), index, Buffer.from('footer')];

    const { root } = await loadLayer(Buffer.concat(parts), Buffer.concat(store(parts)));
    expect(readdirSync(root)).toEqual(['a']);
  });

  test('has a digest that covers what follows the end marker', async () => {
    await expect(loadLayer(LAYER, Buffer.concat([LAYER, Buffer.from('more')]))).rejects.toThrow(
      'layer 1/1 does not match its digest',
    );
  });

  test('does not end at zeros in a file, even if only a PAX record has its size', async () => {
    const zeros = Buffer.alloc(3 * 2 ** 20);
    const layer = await tarOf([{ name: 'zeros', text: zeros, pax: { size: '' } }, { name: 'z' }]);
    editHeader(layer, 1024, (header) => header.write('00000000000', 124));

    const { root } = await loadLayer(layer);
    expect(readdirSync(root)).toEqual(['z', 'zeros']);
    expect(readFileSync(join(root, 'zeros')).equals(zeros)).toBe(true);
  });

  test
    .runIf(process.platform === 'linux')
    .each([
      '--format=gnu',
      '--format=posix --sparse-version=0.0',
      '--format=posix --sparse-version=0.1',
      '--format=posix --sparse-version=1.0',
    ])('is rejected if `tar %s` has stored a sparse file in it', async (format) => {
    const { root, load } = setUp();
    const script = `truncate -s 1M table; echo end >>table; tar -c --sparse ${format} table`;
    const layer = execFileSync('sh', ['-ec', script], { cwd: root });
    await expect(load(dockerFiles([layer]))).rejects.toThrow(
      'layer 1/1 has the sparse file `table`, which is not supported',
    );
  });

  test.each<[string, Entry]>([
    ['a NUL in a name', { name: 'a', pax: { path: 'a\0b' } }],
    ['a NUL in a link', { name: 'a', type: 'symlink', pax: { linkpath: 'a\0b' } }],
    ['a name of a megabyte', { name: 'a', pax: { path: `${'a/'.repeat(500_000)}a` } }],
  ])('is rejected for %s', async (_, entry) => {
    await expect(loadLayer(await tarOf([entry]))).rejects.toThrow(
      'a path that Linux does not allow',
    );
  });
});

describe('an archive', () => {
  const [layer, ...documents] = dockerFiles([LAYER]) as [Entry, ...Entry[]];
  const { name } = layer;
  const link = (from: string, linkname: string): Entry => ({
    name: from,
    linkname,
    type: 'symlink',
  });

  test.each<[string, Entry[]]>([
    ['repeats a file', [{ name, text: 'old' }, layer]],
    ['replaces a link with a file', [link(name, 'nothing'), layer]],
    ['repeats a file as a hard link to itself', [layer, { name, type: 'link', linkname: name }]],
    ['has a link to a link', [link(name, 'b'), link('0/b', '../c'), { name: 'c', text: LAYER }]],
  ])('is read if it %s', async (_, entries) => {
    const { root } = await setUp().load([...entries, ...documents]);
    expect(readdirSync(root)).toEqual(['a']);
  });

  test('lacks a file whose links form a loop', async () => {
    const entries = [link(name, 'b'), link('0/b', 'layer.tar'), ...documents];
    await expect(setUp().load(entries)).rejects.toThrow(`it lacks ${name}`);
  });
});

/** Collects the files of an OCI layout, whose images all have {@link LAYER}. */
class Layout {
  readonly files: Entry[] = [];

  blob(content: object) {
    const text = Buffer.isBuffer(content) ? content : Buffer.from(JSON.stringify(content));
    this.files.push({ name: blobName(digestOf(text)), text });
    return { digest: digestOf(text) };
  }

  image(architecture: string, more: { variant?: string; author?: string } = {}) {
    const config = this.blob(Buffer.from(configOf([LAYER], { architecture, ...more })));
    const layer = this.blob(LAYER);
    return {
      ...this.blob({ config, layers: [layer] }),
      platform: { os: 'linux', architecture, variant: more.variant },
      id: config.digest,
      listing: { Config: blobName(config.digest), Layers: [blobName(layer.digest)] },
    };
  }

  index(...manifests: object[]) {
    return this.blob({ manifests });
  }

  /** @param listed the images that manifest.json has, if there is to be one */
  finish(manifests: object[], ...listed: { listing: object }[]): Entry[] {
    const listings = JSON.stringify(listed.map(({ listing }) => listing));
    return [
      ...new Map(this.files.map((file) => [file.name, file])).values(),
      { name: 'index.json', text: JSON.stringify({ manifests }) },
      ...(listed.length > 0 ? [{ name: 'manifest.json', text: listings }] : []),
    ];
  }
}

function blobName(digest: string): string {
  return `blobs/${digest.replace(':', '/')}`;
}

describe('an index', () => {
  const layout = new Layout();
  const own = layout.image(ARCHITECTURE);
  const variant = layout.image(ARCHITECTURE, { variant: 'v2' });
  const other = layout.image(ARCHITECTURE, { author: 'other' });
  const foreign = layout.image('mips');
  const tagged = (image: object, tag: string) => ({
    ...image,
    annotations: { 'org.opencontainers.image.ref.name': tag },
  });
  const without = (files: Entry[], digest: string) =>
    files.filter(({ name }) => name !== blobName(digest));
  const signature = layout.blob({
    config: { ...layout.blob({}), mediaType: 'application/vnd.oci.empty.v1+json' },
    layers: [],
  });

  test.each<[string, Entry[], string]>([
    [
      'manifest.json names only another platform',
      layout.finish([layout.index(own, foreign)], foreign),
      own.id,
    ],
    ['a variant follows', layout.finish([layout.index(own, variant)]), own.id],
    ['a variant comes first', layout.finish([variant, own]), variant.id],
    ['one image has two tags', layout.finish([tagged(own, 'a'), tagged(own, 'b')]), own.id],
    ['it also has a signature', layout.finish([own, signature]), own.id],
    [
      'another platform has only its manifest',
      without(layout.finish([foreign, own]), foreign.id),
      own.id,
    ],
  ])("gives this machine's image if %s", async (_, files, id) => {
    expect(await setUp().load(files)).toMatchObject({ id });
  });

  test.each<[string, Entry[]]>([
    ['two tags', layout.finish([tagged(own, 'a'), tagged(variant, 'b')])],
    ['two indexes', layout.finish([layout.index(own), layout.index(variant)])],
    ['two images of one variant', layout.finish([variant, own, other])],
    ['two items in manifest.json', layout.finish([own, variant], own, variant)],
    ['two images that manifest.json omits', layout.finish([own, other, foreign], foreign)],
  ])('has several images if it has %s', async (_, files) => {
    await expect(setUp().load(files)).rejects.toThrow('several images');
  });

  test("is for another platform if only the manifest of this machine's image was saved", async () => {
    const files = without(layout.finish([layout.index(own, foreign)], foreign), own.id);
    await expect(setUp().load(files)).rejects.toThrow('is for linux/mips');
  });

  test('is read once, however many paths lead to it', async () => {
    const nested = new Layout();
    const image = nested.image(ARCHITECTURE);
    let top: object = image;
    for (let depth = 0; depth < 60; depth++) top = nested.index(top, top);
    expect(await setUp().load(nested.finish([top]))).toMatchObject({ id: image.id });
  });

  test('cannot list itself', async () => {
    const files = new Layout().finish([{ digest: 'sha256:../../index.json' }]);
    await expect(setUp().load(files)).rejects.toThrow('is no SHA-256 digest');
  });
});

/** Corrects the checksum afterwards, so that a reader gets as far as the edited field. */
function editHeader(tar: Buffer, offset: number, edit: (header: Buffer) => unknown): void {
  const header = tar.subarray(offset, offset + 512);
  edit(header);
  const sum = header.fill(' ', 148, 156).reduce((total, byte) => total + byte, 0);
  header.write(`${sum.toString(8).padStart(6, '0')}\0`, 148);
}

describe('damage gives an image or an error of ours', () => {
  const expectNoCrash = async (loading: Promise<unknown>) => {
    await loading.catch((error) => expect(error).toBeInstanceOf(QuorateError));
  };
  const position = fc.noBias(fc.nat());
  const damage = fc.record({
    edits: fc.array(
      fc.record({
        header: position,
        // Where the name, mode, owner, size, time, type, link and prefix start.
        offset: fc.constantFrom(0, 100, 108, 124, 130, 136, 156, 157, 345),
        text: fc.constantFrom(...'0125SxgLK/\0\x80\xff', '..', '.wh.', '7777', '\x80\0\0\0\0\x01'),
      }),
      { maxLength: 3 },
    ),
    compress: fc.constantFrom<(tar: Buffer) => Buffer>((tar) => tar, gzipSync, zstdCompressSync),
    flipAt: fc.option(position, { freq: 2 }),
    cutAt: fc.option(position, { freq: 2 }),
  });
  type Damage = typeof damage extends fc.Arbitrary<infer T> ? T : never;

  function withEdits(tar: Buffer, { edits }: Damage): Buffer {
    const copy = Buffer.from(tar);
    const headers = [...tar.toString('latin1').matchAll(/ustar/g)].map(({ index }) => index - 257);
    for (const { header, offset, text } of edits)
      editHeader(copy, headers[header % headers.length]!, (it) => it.write(text, offset, 'latin1'));
    return copy;
  }

  function stored(tar: Buffer, { compress, flipAt, cutAt }: Damage): Buffer {
    const bytes = Buffer.from(compress(tar));
    if (flipAt !== null) bytes[flipAt % bytes.length]! ^= 0xff;
    return cutAt === null ? bytes : bytes.subarray(0, cutAt % bytes.length);
  }

  test('in an archive', async () => {
    const { loadBytes } = setUp();
    const archive = await tarOf(dockerFiles([LAYER]));
    await fc.assert(
      fc.asyncProperty(damage, (it) =>
        expectNoCrash(loadBytes(stored(withEdits(archive, it), it))),
      ),
    );
  });

  test('in a layer', async () => {
    const { load } = setUp();
    const intact = await tarOf([
      { name: 'dir/' },
      { name: `dir/${'long'.repeat(30)}`, text: 'x'.repeat(600) },
      { name: 'a', text: 'one' },
      { name: 'hard', type: 'link', linkname: 'a' },
      { name: 'soft', type: 'symlink', linkname: 'dir' },
      { name: 'soft/b' },
    ]);
    await fc.assert(
      fc.asyncProperty(damage, fc.boolean(), (it, isStoredIntact) => {
        const layer = withEdits(intact, it);
        const bytes = isStoredIntact ? layer : stored(layer, it);
        return expectNoCrash(load(dockerFiles([bytes], configOf([layer]))));
      }),
    );
  });

  /** Each copy of a document in which one value, at any depth, is replaced. */
  function* variantsOf(document: unknown): Generator<unknown> {
    yield* [null, 1, '', '.', [], [null], {}];
    if (typeof document !== 'object') return;
    for (const [key, value] of Object.entries(document!)) {
      for (const variant of variantsOf(value))
        yield Object.assign(structuredClone(document!), { [key]: variant });
    }
  }

  test('in any field of manifest.json', async () => {
    const { load } = setUp();
    const layer = await tarOf([{ name: 'b' }]);
    const [manifest, ...others] = dockerFiles([layer]).toReversed();
    // A layer that is in the cache would not be looked up.
    const uncached = others.map((file) => (file.text === layer ? { ...file, text: LAYER } : file));
    for (const variant of variantsOf(JSON.parse(String(manifest!.text))))
      await expectNoCrash(load([...uncached, { ...manifest!, text: JSON.stringify(variant) }]));
  });

  test('in any field of an index', async () => {
    const { load } = setUp();
    const layout = new Layout();
    const { digest, platform } = layout.image(ARCHITECTURE);
    for (const variant of variantsOf([{ digest, platform, annotations: {} }]))
      await expectNoCrash(load(layout.finish(variant as object[])));
  });

  test('in any field of the configuration', async () => {
    const { load } = setUp();
    for (const variant of variantsOf(JSON.parse(configOf([LAYER]))))
      await expectNoCrash(load(dockerFiles([LAYER], JSON.stringify(variant))));
  });

  test.each([[{ Env: 'A=1' }], [{ Cmd: [1] }], [{ User: 0 }], [{ Volumes: 'data' }], ['text']])(
    'in the settings %j, before a container gets them',
    async (config) => {
      const files = dockerFiles([LAYER], configOf([LAYER], { config }));
      await expect(setUp().load(files)).rejects.toThrow('its configuration is malformed');
    },
  );
});
