"""Runs programs on a loop-mounted ext4, and prints what each has left on the device. See record-ext4.ts."""

import ctypes, itertools, json, mmap, os, shutil, subprocess, sys, tempfile, time

libc = ctypes.CDLL(None, use_errno=True)
WAIT_AND_WRITE = 7
FALLOCATE_MODES = {"fallocate": 0, "fallocate KEEP_SIZE": 1}
WRITE_FLAGS = {"write": 0, "write O_SYNC": os.O_SYNC, "write O_DSYNC": os.O_DSYNC}


def on_file(path, flags, work):
    descriptor = os.open(path, flags)
    work(descriptor)
    os.close(descriptor)


def write(descriptor, offset, data):
    os.pwrite(descriptor, data, os.fstat(descriptor).st_size if offset == "end" else offset)


def fallocate(descriptor, size, mode=0):
    assert libc.fallocate(descriptor, mode, ctypes.c_long(0), ctypes.c_long(size)) == 0


def fill(descriptor, number, length, preallocated_size=0):
    if preallocated_size > 0:
        fallocate(descriptor, preallocated_size)
    write(descriptor, 0, bytes([number]) * length)


def msync(descriptor):
    if os.fstat(descriptor).st_size > 0:
        with mmap.mmap(descriptor, 0) as mapping:
            mapping.flush()


def sync_file_range(descriptor):
    assert libc.sync_file_range(descriptor, ctypes.c_long(0), ctypes.c_long(0), WAIT_AND_WRITE) == 0


def perform(number, pause_ms, name, *arguments):
    path = arguments[0] if arguments else "."
    create = os.O_RDWR | os.O_CREAT
    if name in WRITE_FLAGS:
        data = bytes([number]) * arguments[2]
        on_file(path, create | WRITE_FLAGS[name], lambda file: write(file, arguments[1], data))
    elif name == "write O_TRUNC":
        on_file(path, create | os.O_TRUNC, lambda file: fill(file, number, *arguments[1:]))
    elif name in FALLOCATE_MODES:
        on_file(path, create, lambda file: fallocate(file, arguments[1], FALLOCATE_MODES[name]))
    elif name in ("fsync", "fdatasync"):
        on_file(path, os.O_RDONLY, getattr(os, name))
    elif name == "msync":
        on_file(path, os.O_RDWR, msync)
    elif name == "sync_file_range":
        on_file(path, os.O_RDONLY, sync_file_range)
    elif name == "syncfs":
        on_file(path, os.O_RDONLY, libc.syncfs)
    elif name == "pause":
        time.sleep(pause_ms / 1000)
    elif name == "truncate":
        on_file(path, os.O_RDWR, lambda file: os.ftruncate(file, arguments[1]))
    else:
        getattr(os, name)(*arguments)


def read_state(root):
    state = {}
    for directory, directories, files in os.walk(root):
        for name in directories + files:
            path = os.path.join(directory, name)
            state[os.path.relpath(path, root)] = "directory" if name in directories else read_runs(path)
    del state["lost+found"]
    return dict(sorted(state.items()))


def read_runs(path):
    with open(path, "rb") as file:
        return " ".join(f"{byte}×{len(list(run))}" for byte, run in itertools.groupby(file.read()))


def run(*command):
    subprocess.run(command, check=True, stdout=subprocess.DEVNULL)


def cut_power_after(program, pause_ms, work):
    live, cut, root = (os.path.join(work, name) for name in ("live.img", "cut.img", "root"))
    shutil.copyfile(os.path.join(work, "empty.img"), live)
    run("mount", "-o", "loop", live, root)
    os.chdir(root)
    for number, call in enumerate(program, 1):
        perform(number, pause_ms, *call)

    # A copy of a mounted image has only what has reached the device.
    shutil.copyfile(live, cut)
    os.chdir(work)
    run("umount", root)
    run("mount", "-o", "loop", cut, root)
    state = read_state(root)
    run("umount", root)
    return state


def main():
    request = json.load(sys.stdin)
    with tempfile.TemporaryDirectory() as work:
        os.mkdir(os.path.join(work, "root"))
        # These options give a small image the blocks and inodes of a large one.
        run("mkfs.ext4", "-q", "-b", "4096", "-I", "256", "-E", "lazy_itable_init=0", os.path.join(work, "empty.img"), "16M")
        states = [cut_power_after(program, request["pauseMs"], work) for program in request["programs"]]
    print(json.dumps(states))


main()
