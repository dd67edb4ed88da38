"""Runs a Python node in virtual time: threads, asyncio and polling loops alike.

Only one thread runs at a time, until it waits. When all wait, the turn is over. ShimNode.cs describes the lines.
"""
import _thread
import io
import math
import os
import queue
import random
import select
import selectors
import sys
import threading
import time

EPOCH_MICROSECONDS = 1_700_000_000_000_000
MAX_EMPTY_POLLS = 50

real_lock, real_select = _thread.allocate_lock, select.select
control = os.fdopen(os.dup(0), "rb")
read_end, write_end = os.pipe()
os.dup2(read_end, 0)
os.set_blocking(write_end, False)

now = int(control.readline())  # In microseconds.
unread = b""  # Input that does not fit into the pipe yet.
waiting = []  # For each waiting thread: whether it can go on, its deadline, and the lock that it waits for.
threads = []
empty_polls = 0


def write(data):
    while data:
        try:
            data = data[os.write(1, data):]
        except BlockingIOError:
            real_select([], [1], [])


def hand_over():
    """Lets the next thread run, after as many turns as that takes."""
    global now, unread
    while True:
        if unread and real_select([], [write_end], [], 0)[1]:
            unread = unread[os.write(write_end, unread[:select.PIPE_BUF]):]
        for entry in waiting:
            is_ready, deadline, gate = entry
            if deadline <= now or is_ready():
                waiting.remove(entry)
                return gate.release()
        due = min((deadline for _, deadline, _ in waiting), default=math.inf)
        write(b"\x01W%d\x02" % (-1 if due == math.inf else due))
        stamp, _, line = (control.readline() or os._exit(0)).partition(b" ")
        now = int(stamp)
        unread += line.lstrip()


def wait(is_ready, seconds=None):
    global empty_polls
    if is_ready() or (seconds is not None and seconds <= 0):
        return
    empty_polls = 0
    gate = real_lock()
    gate.acquire()
    waiting.append((is_ready, math.inf if seconds is None else now + math.ceil(seconds * 1e6), gate))
    hand_over()
    gate.acquire()


def poll(is_ready, seconds):
    """A loop that polls and never sleeps would wait forever for a clock that stands still."""
    global empty_polls
    empty_polls += 1
    wait(is_ready, 0.01 if seconds is not None and seconds <= 0 and empty_polls > MAX_EMPTY_POLLS else seconds)


class Lock:
    held = False

    def acquire(self, blocking=True, timeout=-1):
        wait(lambda: not self.held, 0 if not blocking else None if timeout is None or timeout < 0 else timeout)
        got, self.held = not self.held, True
        return got

    def release(self, *_):
        self.held = False

    def locked(self):
        return self.held

    __enter__, __exit__, _at_fork_reinit = acquire, release, release


def start_thread(thread):
    gate = real_lock()
    gate.acquire()
    waiting.append((lambda: True, math.inf, gate))
    threads.append(thread)
    thread._started.set()

    def run():
        gate.acquire()
        thread._ident = _thread.get_ident()
        threading._active[thread._ident] = thread
        try:
            thread.run()
        except SystemExit:
            pass
        except BaseException:
            sys.excepthook(*sys.exc_info())
        del threading._active[thread._ident]
        threads.remove(thread)
        hand_over()

    _thread.start_new_thread(run, ())


def await_threads():
    wait(lambda: all(thread.daemon for thread in threads))


def end_at_error(*error):
    """Python would wait for the other threads, and the node would be deaf without a reason."""
    sys.__excepthook__(*error)
    if threading.current_thread() is threading.main_thread():
        os._exit(1)


class Input(io.FileIO):
    def readinto(self, buffer):
        wait(lambda: real_select([0], [], [], 0)[0])
        return super().readinto(buffer)


class Output(io.FileIO):
    def write(self, data):
        write(bytes(data) if self.fileno() == 1 else b"\x01L" + bytes(data) + b"\x02")
        return len(data)


def select_files(reads, writes, errors, timeout=None):
    poll(lambda: any(real_select(reads, writes, errors, 0)), timeout)
    return real_select(reads, writes, errors, 0)


class Selector(selectors.DefaultSelector):
    def select(self, timeout=None):
        look = super().select
        poll(lambda: look(0), timeout)
        return look(0)


threading.Lock = threading._allocate_lock = Lock
threading._CRLock = None
threading._shutdown = await_threads
threading.Thread.start = start_thread
threading.Thread.is_alive = lambda thread: thread in threads or thread is threading.main_thread()
threading.Thread.join = lambda thread, timeout=None: wait(lambda: thread not in threads, timeout)
queue.SimpleQueue = queue._PySimpleQueue
select.select, selectors.DefaultSelector = select_files, Selector
sys.excepthook = end_at_error
sys.stdin = io.TextIOWrapper(io.BufferedReader(Input(0, closefd=False)), "utf-8")
sys.stdout = io.TextIOWrapper(Output(1, "w", closefd=False), "utf-8", write_through=True)
sys.stderr = io.TextIOWrapper(Output(2, "w", closefd=False), "utf-8", "backslashreplace", write_through=True)
time.sleep = lambda seconds: wait(lambda: False, max(seconds, 1e-6))
time.time = lambda: (EPOCH_MICROSECONDS + now) / 1e6
time.time_ns = lambda: (EPOCH_MICROSECONDS + now) * 1000
time.monotonic = time.perf_counter = threading._time = queue.time = lambda: now / 1e6
time.monotonic_ns = time.perf_counter_ns = lambda: now * 1000
random.seed(int(os.environ["GOSSIPLAB_SEED"]))
os.urandom = random._urandom = random.Random(random.random()).randbytes
