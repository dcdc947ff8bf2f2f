/** Reading, checking and caching images. */

import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';
import { SizeBudget } from '../../../../features/machine/images/bad-image.ts';
import { loadImage } from '../../../../features/machine/images/store.ts';
import { chooseUser } from '../../../../features/machine/images/user.ts';
import { signalNumber } from '../../../../features/machine/tools/signals.ts';
import {
  configOf,
  digestOf,
  dockerFiles,
  type Entry,
  ociFiles,
  tarOf,
} from '../../services/members/containers/archives.ts';
import { imageProject } from '../../services/members/containers/support.ts';

const link = (name: string, linkname: string): Entry => ({ name, linkname, type: 'symlink' });
const hardLink = (name: string, linkname: string): Entry => ({ name, linkname, type: 'link' });
const filesIn = (root: string) =>
  globSync('**', { cwd: root, dot: true, followSymbolicLinks: false }).sort();
const ONE_FILE = [{ name: 'a', text: 'one' }];

function setUp() {
  const project = imageProject();
  const steps: string[] = [];
  const load = (reference = 'image.tar', isName = false) =>
    loadImage(
      { reference, isName, path: join(project.root, reference) },
      { onProgress: (step) => steps.push(step) },
    );
  const loadFiles = async (files: readonly Entry[]) => {
    await project.save('image.tar', files);
    return load();
  };
  const loadLayers = async (...layers: Entry[][]) =>
    loadFiles(dockerFiles(await Promise.all(layers.map(tarOf))));
  return {
    ...project,
    steps,
    load,
    loadFiles,
    loadLayers,
    cache: join(project.root, '.cache/quorate/real'),
  };
}

test('a whiteout removes only what the lower layers have, wherever it stands in its layer', async () => {
  const { root } = await setUp().loadLayers(
    [
      { name: 'gone' },
      { name: 'kept' },
      { name: 'dir/old' },
      { name: 'dir/sub/old' },
      { name: 'tree/x' },
    ],
    [
      { name: 'dir/sub/new' },
      { name: 'dir/.wh..wh..opq' },
      { name: '.wh.gone' },
      { name: '.wh.tree' },
      { name: 'own' },
      { name: '.wh.own' },
    ],
  );
  expect(filesIn(root)).toEqual(['dir/sub/new', 'kept', 'own']);
});

test('a later layer replaces a file without changing its hard links', async () => {
  const { root } = await setUp().loadLayers(
    [{ name: 'a', text: 'old', mode: 0o4755 }, hardLink('b', 'a'), { name: 'was-dir/x' }],
    [
      { name: 'a', text: 'new' },
      { name: 'was-dir', text: 'file' },
    ],
  );
  const texts = ['a', 'b', 'was-dir'].map((name) => readFileSync(join(root, name), 'utf8'));
  expect(texts).toEqual(['new', 'old', 'file']);
  expect(statSync(join(root, 'b')).mode & 0o7777).toBe(0o755);
});

test('an absolute link leads to a place in the image, for files and whiteouts alike', async () => {
  const { root: outside, write, read, loadLayers } = setUp();
  write('mine', 'untouched');
  const { root } = await loadLayers(
    [link('out', outside), link('direct', join(outside, 'mine'))],
    [{ name: 'out/.wh.mine' }, { name: 'out/planted' }, { name: 'direct', text: 'replaced' }],
  );
  expect(read('mine')).toBe('untouched');
  expect([outside, join(root, outside)].map((path) => existsSync(join(path, 'planted')))).toEqual([
    false,
    true,
  ]);
});

test.each<[string, Entry[]]>([
  ['the path `../x` leaves its root', [{ name: '../x' }]],
  ['the link `/a/up` leaves its root', [link('a/up', '../../x')]],
  ['the path `../image.json` leaves its root', [hardLink('h', '../image.json')]],
  ['the hard link `/h` leads to no file', [link('etc', '/etc'), hardLink('h', 'other/passwd')]],
  ['the links in `a` form a loop', [link('a', 'b'), link('b', 'a'), { name: 'a/x' }]],
  ['the whiteout `/.wh...` names no file', [{ name: '.wh...' }]],
])('rejects a layer in which %s', async (why, entries) => {
  const { loadLayers, cache } = setUp();
  await expect(loadLayers(entries)).rejects.toMatchObject({
    code: 'services/bad-image',
    parameters: { why },
  });
  expect(readdirSync(cache).filter((name) => /image|draft/.test(name))).toEqual([]);
});

test('rejects content that does not match its digest', async () => {
  const [layer, other] = [await tarOf(ONE_FILE), await tarOf([{ name: 'b' }])];
  const { loadFiles } = setUp();
  await expect(loadFiles(dockerFiles([other], configOf([layer])))).rejects.toThrow(
    'layer 1/1 does not match its digest',
  );

  const [blob, ...others] = ociFiles([layer]);
  await expect(loadFiles([{ ...blob!, text: layer }, ...others])).rejects.toThrow(
    `${blob!.name} does not match its digest`,
  );
});

test.each<[string, (archive: Buffer) => Buffer | string]>([
  ['it is no complete tar file', () => 'some text\n'.repeat(100)],
  ['it is no complete tar file', (archive) => gzipSync(archive).subarray(0, 100)],
  ['it is no complete tar file', (archive) => archive.subarray(0, 600)],
  ['it has neither manifest.json nor index.json', () => ''],
])('names a damaged archive: %s', async (why, damage) => {
  const { root, load } = setUp();
  writeFileSync(join(root, 'image.tar'), damage(await tarOf(dockerFiles([await tarOf(ONE_FILE)]))));
  await expect(load()).rejects.toThrow(why);
});

test.each(['{}', '[{}]', '[null]', '[]', 'null'])('rejects the manifest %s', async (text) => {
  await expect(setUp().loadFiles([{ name: 'manifest.json', text }])).rejects.toMatchObject({
    code: 'services/bad-image',
  });
});

test('has limits on the size and the number of files', () => {
  expect(() => new SizeBudget().spend(21 * 2 ** 30)).toThrow('more than 20 GiB');

  const budget = new SizeBudget();
  for (let count = 0; count < 1_000_000; count++) budget.spend(0);
  expect(() => budget.spend(0)).toThrow('more than 1000000 files');
});

test("takes this machine's image from an index, and rejects an archive without one or with several", async () => {
  const layers = [await tarOf(ONE_FILE)];
  const [own, foreign] = [configOf(layers), configOf(layers, { architecture: 'mips' })];
  const { loadFiles } = setUp();

  expect(await loadFiles(ociFiles(layers, [foreign, own]))).toMatchObject({ id: digestOf(own) });
  await expect(loadFiles(ociFiles(layers, [foreign]))).rejects.toThrow('is for linux/mips');
  await expect(
    loadFiles(ociFiles(layers, [own, configOf(layers, { author: 'x' })])),
  ).rejects.toThrow('several images');
});

test('reads a directory, a repeated layer that is a link, and a layer without its final blocks', async () => {
  const { write, root, load, loadFiles } = setUp();
  const layer = (await tarOf(ONE_FILE)).subarray(0, 512 + 3);
  for (const { name, text } of ociFiles([layer])) {
    write(`layout/${name}`, '');
    writeFileSync(join(root, 'layout', name), text!);
  }
  expect(filesIn((await load('layout')).root)).toEqual(['a']);

  const [first, , ...rest] = dockerFiles([layer, layer]);
  const image = await loadFiles([first!, link('1/layer.tar', '../0/layer.tar'), ...rest]);
  expect(filesIn(image.root)).toEqual(['a']);
});

test('unpacks once for each id, notices a new archive, and serves two runs at once', async () => {
  const { loadLayers, load, steps, save, cache } = setUp();
  await loadLayers(ONE_FILE);
  await load();
  await loadLayers(ONE_FILE);
  expect(steps).toEqual([
    'reading image.tar',
    'unpacking layer 1/1 of image.tar',
    'reading image.tar',
  ]);

  await save('image.tar', dockerFiles([await tarOf([{ name: 'b' }])]));
  const [one, other] = await Promise.all([load(), load()]);
  expect(other).toEqual(one);
  expect(filesIn(one.root)).toEqual(['b']);
  expect(readdirSync(cache).filter((name) => name.includes('draft'))).toEqual([]);
});

const TREE = [{ name: 'bin/a', text: 'one' }, link('bin/b', 'a'), { name: 'empty/' }];

test.each([
  ['all files are deleted', 'find . -type f -delete'],
  ['old files are deleted', 'find . -type f -mtime +30 -delete'],
  ['all files are empty', 'find . -type f -exec truncate -s 0 {} +'],
  ['one file is empty', 'truncate -s 0 image-*/root/bin/a'],
  ['a link is deleted', 'rm -f image-*/root/bin/b'],
  ['empty directories are deleted', 'find . -type d -empty -delete'],
  ['a directory is deleted', 'rm -rf image-*/root/bin'],
  ['the image is deleted, but not the link to it', 'rm -r image-[0-9a-f]*'],
  ['it has the format of 0.1.10', 'rm -rf layer-* image-*/inventory.json'],
])('two runs at once repair a cache in which %s', async (_, damage) => {
  const { loadLayers, load, steps, cache } = setUp();
  const image = await loadLayers(TREE);
  execFileSync('sh', ['-ec', damage], { cwd: cache });

  expect(await Promise.all([load(), load()])).toEqual([image, image]);
  expect(readFileSync(join(image.root, 'bin/b'), 'utf8')).toBe('one');
  expect(readdirSync(join(image.root, 'empty'))).toEqual([]);

  steps.length = 0;
  await load();
  expect(steps).toEqual([]);
});

test('a repair keeps the directories that a running container has mounted', async () => {
  const { loadLayers, load } = setUp();
  const { root } = await loadLayers(TREE);
  const { ino } = statSync(root);
  writeFileSync(join(root, 'bin/a'), '');

  await load();
  expect(readFileSync(join(root, 'bin/a'), 'utf8')).toBe('one');
  expect(statSync(root).ino).toBe(ino);
});

test('images share the files of a layer, wherever it stands, and one may remove what another keeps', async () => {
  const { loadLayers, steps } = setUp();
  const shared = [{ name: 'a' }, { name: 'b' }];
  const one = await loadLayers(shared, [{ name: '.wh.b' }]);
  steps.length = 0;
  const other = await loadLayers([{ name: 'c' }], shared);

  expect(steps).toEqual(['reading image.tar', 'unpacking layer 1/2 of image.tar']);
  expect([one, other].map(({ root }) => filesIn(root))).toEqual([['a'], ['a', 'b', 'c']]);
  expect(statSync(join(other.root, 'a')).ino).toBe(statSync(join(one.root, 'a')).ino);
});

test('syncs a layer and an image while they are drafts', async () => {
  const { loadLayers, standIn, root, read } = setUp();
  standIn('sync', `echo "$2" >>${root}/synced`);
  await loadLayers(ONE_FILE);
  expect(read('synced')).toMatch(/layer-\w+\.draft.*\n.*image-\w+\.draft/);
});

test('an abort stops the unpacking, and leaves nothing in the cache', async () => {
  const { save, root, cache } = setUp();
  await save('image.tar', dockerFiles([await tarOf(ONE_FILE)]));
  const controller = new AbortController();
  const onProgress = (step: string) => step.startsWith('unpacking') && controller.abort();

  const source = { reference: 'image.tar', isName: false, path: join(root, 'image.tar') };
  await expect(loadImage(source, { onProgress, signal: controller.signal })).rejects.toThrow(
    'aborted',
  );
  expect(readdirSync(cache)).toEqual([]);
});

test('removes the draft of an interrupted run, but not that of a running one', async () => {
  const { loadLayers, cache } = setUp();
  const drafts = [2 ** 30, process.pid].map((pid) =>
    join(cache, `image-0.draft-${hostname()}-${pid}-abc`),
  );
  for (const draft of drafts) mkdirSync(draft, { recursive: true });

  await loadLayers(ONE_FILE);
  expect(drafts.map(existsSync)).toEqual([false, true]);
});

test('exports a name from the engine that has it, once, and otherwise says how to get it', async () => {
  const { load, save, standIn, root, read } = setUp();
  await expect(load('kv:1', true)).rejects.toMatchObject({
    code: 'services/no-image',
    hint: expect.stringContaining('docker pull kv:1'),
  });

  await save('saved.tar', dockerFiles([await tarOf(ONE_FILE)]));
  standIn(
    'podman',
    `echo "$1" >>${root}/calls; if [ "$1" = save ]; then cat ${root}/saved.tar; else echo abc; fi`,
  );
  await load('kv:1', true);
  expect(filesIn((await load('kv:1', true)).root)).toEqual(['a']);
  expect(read('calls')).toBe('image\nsave\nimage\n');
});

test.each([
  ['echo partial; echo no such image >&2; exit 1', 'no such image'],
  ['exit 3', 'exit status 3'],
  ['kill -KILL $$', 'SIGKILL'],
])('says why an export fails with `%s`', async (script, why) => {
  const { load, standIn } = setUp();
  standIn('docker', `if [ "$1" = save ]; then ${script}; fi; echo abc`);
  await expect(load('kv:1', true)).rejects.toThrow(`\`docker save\` failed: ${why}`);
});

test('chooses the declared user, then that of the image, then the owner of the data', async () => {
  const image = await setUp().loadLayers([
    { name: 'etc/passwd', text: 'root:x:0:0::/root:/bin/sh\ndb:x:999:998::/home/db:/bin/sh\n' },
    { name: 'etc/group', text: 'staff:x:50:\n' },
    { name: 'data/', uid: 999, gid: 997 },
    { name: 'logs/', uid: 5 },
  ]);
  const choose = (declared: string | undefined, config: object, ...dataPaths: string[]) =>
    chooseUser(
      { ...image, config },
      { program: 'Db', declared, dataPaths, addedGroups: [], isOnlyUser: true },
    );

  expect(choose('db:staff', { User: '7' })).toEqual({
    uid: 999,
    gid: 50,
    groups: [50],
    home: '/home/db',
  });
  expect(choose(undefined, { User: '7' }, '/data')).toEqual({
    uid: 7,
    gid: 0,
    groups: [0],
    home: '/',
  });
  expect(choose(undefined, { User: 'root' }, '/data', '/other')).toMatchObject({
    uid: 999,
    gid: 997,
  });
  expect(choose(undefined, { WorkingDir: '/data' })).toMatchObject({ uid: 999 });
  expect(choose(undefined, {})).toEqual({ uid: 0, gid: 0, groups: [0], home: '/root' });
  expect(() => choose(undefined, {}, '/data', '/logs')).toThrow(
    'several users (/data to 999, /logs to 5)',
  );
  expect(() => choose('dv', {})).toThrow('no `dv` in /etc/passwd');
});

test('reads a stop signal in each of its forms', () => {
  expect(
    ['SIGINT', 'quit', '9', 'SIGRTMIN+3', 'SIGBOGUS'].map((text) => signalNumber(text)),
  ).toEqual([2, 3, 9, 37, undefined]);
});
