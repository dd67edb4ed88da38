"""Runs a Python node in virtual time: threads, asyncio and polling loops alike.

Only one thread runs at a time, until it waits. When all wait, the turn is over. ShimNode.cs describes the lines.
"""
import _thread
import builtins
import datetime
import gc
import io
import math
import os
import queue
import random
import select
import selectors
import signal
import sys
import threading
import time
import uuid

EPOCH_MICROSECONDS = 1_700_000_000_000_000
MAX_EMPTY_POLLS = 50
MAX_BUSY_STEPS, BUSY_STEPS_PER_MILLISECOND = 20_000, 100
MIN_SLEEP_SECONDS = 0.0005
QUOTED_BYTES = 400

real_lock, real_select, real_open, real_read = _thread.allocate_lock, select.select, io.open, os.read
real_seed, real_start = random.Random.seed, _thread.start_new_thread
main_thread = _thread.get_ident()
control = os.fdopen(os.dup(0), "rb")
read_end, write_end = os.pipe()
os.dup2(read_end, 0)
os.set_blocking(write_end, False)

now = int(control.readline())  # In microseconds.
unread = b""  # Input that does not fit into the pipe yet.
waiting = []  # For each waiting thread: whether it can go on, its deadline, and the lock that it waits for.
threads = []
empty_polls = 0
own = threading.local()
last_nanoseconds = -1
alarm_at, alarm_interval = math.inf, 0  # In microseconds.
unflushed = b""  # The beginning of what is in the buffers of standard output.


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
        due = min(due, alarm_at)
        note = b"\x01U" + unflushed + b"\x02" if unflushed else b""
        write(note + b"\x01W%d\x02" % (-1 if due == math.inf else due))
        stamp, _, line = (control.readline() or os._exit(0)).partition(b" ")
        now = int(stamp)
        unread += line.lstrip()


def suspend(is_ready, deadline):
    """Lets the other threads run. The main thread also wakes for an alarm, whose handler runs here."""
    global alarm_at
    is_main = _thread.get_ident() == main_thread
    gate = real_lock()
    gate.acquire()
    waiting.append((lambda: is_ready() or (is_main and alarm_at <= now), deadline, gate))
    hand_over()
    gate.acquire()
    if is_main and alarm_at <= now:
        alarm_at = now + alarm_interval if alarm_interval else math.inf
        signal.raise_signal(signal.SIGALRM)


def wait(is_ready, seconds=None):
    global empty_polls
    deadline = math.inf if seconds is None else now + math.ceil(seconds * 1e6)
    while now < deadline and not is_ready():
        empty_polls = own.steps = 0
        suspend(is_ready, deadline)


def note_step():
    """A thread that only reads the clock or takes locks, and never waits, needs time to pass too."""
    own.steps = getattr(own, "steps", 0) + 1
    if own.steps > MAX_BUSY_STEPS:
        own.steps -= BUSY_STEPS_PER_MILLISECOND
        suspend(lambda: False, now + 1000)


def poll(is_ready, seconds):
    """A loop that polls and never sleeps would wait forever for a clock that stands still."""
    global empty_polls
    empty_polls += 1
    wait(is_ready, 0.01 if seconds is not None and seconds <= 0 and empty_polls > MAX_EMPTY_POLLS else seconds)


def sleep(seconds):
    if seconds <= 0:
        suspend(lambda: True, now)
    poll(lambda: False, max(seconds, MIN_SLEEP_SECONDS) if seconds > 0 else 0)


def read_microseconds():
    note_step()
    return now


def read_nanoseconds():
    """A real clock moves between two requests, and ids are made of its nanoseconds."""
    global last_nanoseconds
    last_nanoseconds = max(read_microseconds() * 1000, last_nanoseconds + 1)
    return last_nanoseconds


def wall_time():
    return (EPOCH_MICROSECONDS + read_microseconds()) / 1e6


def start_of(clock):
    return EPOCH_MICROSECONDS if clock == time.CLOCK_REALTIME else 0


def with_wall_time(convert):
    return lambda seconds=None: convert(wall_time() if seconds is None else seconds)


def with_local_time(convert, count):
    return lambda *given: convert(*given) if len(given) >= count else convert(*given, time.localtime())


def get_timer(which):
    if which != signal.ITIMER_REAL:
        return 0.0, 0.0
    return (0.0 if alarm_at == math.inf else (alarm_at - now) / 1e6), alarm_interval / 1e6


def set_timer(which, seconds, interval=0.0):
    """The other timers count processor time, and computing takes none."""
    global alarm_at, alarm_interval
    before = get_timer(which)
    if which == signal.ITIMER_REAL:
        alarm_at = now + math.ceil(seconds * 1e6) if seconds > 0 else math.inf
        alarm_interval = math.ceil(interval * 1e6)
    return before


def seed(generator, a=None, version=2):
    real_seed(generator, os.urandom(16) if a is None else a, version)


class Lock:
    held = False

    def acquire(self, blocking=True, timeout=-1):
        note_step()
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

    thread._ident = real_start(run, ())


def start_function(function, args, kwargs=None):
    thread = threading.Thread(target=function, args=args, kwargs=kwargs, daemon=True)
    thread.start()
    return thread.ident


def await_threads():
    wait(lambda: all(thread.daemon for thread in threads))


def end_at_error(*error):
    """Python would wait for the other threads, and the node would be deaf without a reason."""
    sys.__excepthook__(*error)
    if threading.current_thread() is threading.main_thread():
        os._exit(1)


def await_input():
    poll(lambda: real_select([0], [], [], 0)[0], None if os.get_blocking(0) else 0)


def read(file, count):
    if file == 0:
        await_input()
    return real_read(file, count)


def open_file(file, mode="r", buffering=-1, *more, **named):
    if file not in (0, "/dev/stdin"):
        return real_open(file, mode, buffering, *more, **named)
    raw = Input(0, closefd=False)
    if "b" not in mode:
        return io.TextIOWrapper(io.BufferedReader(raw), "utf-8")
    return raw if buffering == 0 else io.BufferedReader(raw)


def note_unflushed(data):
    global unflushed
    unflushed = unflushed or bytes(data[:QUOTED_BYTES]).strip().replace(b"\x01", b"").replace(b"\x02", b"")


class Input(io.FileIO):
    def readinto(self, buffer):
        await_input()
        return super().readinto(buffer)

    read = io.RawIOBase.read


class Output(io.FileIO):
    def write(self, data):
        global unflushed
        if self.fileno() == 1:
            unflushed = b""
        write(bytes(data) if self.fileno() == 1 else b"\x01L" + bytes(data) + b"\x02")
        return len(data)


class BufferedOutput(io.BufferedWriter):
    def write(self, data):
        note_unflushed(data)
        return super().write(data)


class TextOutput(io.TextIOWrapper):
    def write(self, text):
        note_unflushed(text[:QUOTED_BYTES].encode(errors="replace"))
        return super().write(text)


def open_output():
    """As with any pipe, output waits in a buffer until it is flushed, unless Python runs with -u."""
    raw = Output(1, "w", closefd=False)
    is_direct = sys.stdout.write_through
    return TextOutput(raw if is_direct else BufferedOutput(raw), "utf-8", write_through=is_direct)


def select_files(reads, writes, errors, timeout=None):
    poll(lambda: any(real_select(reads, writes, errors, 0)), timeout)
    return real_select(reads, writes, errors, 0)


def with_virtual_wait(look):
    def select_keys(selector, timeout=None):
        poll(lambda: look(selector, 0), timeout)
        return look(selector, 0)

    return select_keys


class Poller:
    """Stands for the objects of select.poll, which count milliseconds, and select.epoll, which count seconds."""

    def __init__(self, real, unit):
        self.real, self.unit = real, unit

    def __getattr__(self, name):
        return getattr(self.real, name)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.real.close()

    def poll(self, timeout=None, *more):
        poll(lambda: self.real.poll(0), None if timeout is None or timeout < 0 else timeout * self.unit)
        return self.real.poll(0, *more)


def with_poller(create, unit):
    return lambda *given: Poller(create(*given), unit)


threading.Lock = threading._allocate_lock = Lock
threading._CRLock = None
threading._shutdown = await_threads
threading.Thread.start = start_thread
threading.Thread.is_alive = lambda thread: thread in threads or thread is threading.main_thread()
threading.Thread.join = lambda thread, timeout=None: wait(lambda: thread not in threads, timeout)
queue.SimpleQueue = queue._PySimpleQueue
_thread.start_new_thread = start_function
select.select = select_files
for name in ("SelectSelector", "PollSelector", "EpollSelector", "KqueueSelector"):
    if hasattr(selectors, name):
        getattr(selectors, name).select = with_virtual_wait(getattr(selectors, name).select)
for name, unit in (("poll", 0.001), ("epoll", 1)):
    if hasattr(select, name):
        setattr(select, name, with_poller(getattr(select, name), unit))

sys.excepthook = end_at_error
sys.stdin = sys.__stdin__ = open_file(0)
sys.stdout = sys.__stdout__ = open_output()
sys.stderr = io.TextIOWrapper(Output(2, "w", closefd=False), "utf-8", "backslashreplace", write_through=True)
builtins.open = io.open = open_file
os.read = read

time.sleep = sleep
time.time = wall_time
time.time_ns = lambda: EPOCH_MICROSECONDS * 1000 + read_nanoseconds()
time.monotonic = time.perf_counter = time.process_time = time.thread_time = lambda: read_microseconds() / 1e6
time.monotonic_ns = time.perf_counter_ns = time.process_time_ns = time.thread_time_ns = read_nanoseconds
time.clock_gettime = lambda clock: (start_of(clock) + read_microseconds()) / 1e6
time.clock_gettime_ns = lambda clock: start_of(clock) * 1000 + read_nanoseconds()
time.gmtime, time.localtime, time.ctime = map(with_wall_time, (time.gmtime, time.localtime, time.ctime))
time.asctime, time.strftime = with_local_time(time.asctime, 1), with_local_time(time.strftime, 2)
threading._time = queue.time = time.monotonic
signal.setitimer, signal.getitimer = set_timer, get_timer
signal.alarm = lambda seconds: math.ceil(set_timer(signal.ITIMER_REAL, seconds)[0])
signal.pause = lambda: suspend(lambda: False, math.inf)

# These types are written in C and refuse new attributes. A subclass would change what type() and repr() return.
gc.get_referents(vars(datetime.date))[0]["today"] = classmethod(lambda kind: kind.fromtimestamp(wall_time()))
gc.get_referents(vars(datetime.datetime))[0].update(
    now=classmethod(lambda kind, tz=None: kind.fromtimestamp(wall_time(), tz)),
    utcnow=classmethod(lambda kind: kind.now(datetime.timezone.utc).replace(tzinfo=None)))

random.seed(int(os.environ["GOSSIPLAB_SEED"]))
os.urandom = random._urandom = random.Random(random.random()).randbytes
os.getrandom = lambda size, flags=0: os.urandom(size)
random.Random.seed = seed
random.seed = random._inst.seed
uuid._generate_time_safe = None
uuid._node = random.Random(os.environ["GOSSIPLAB_SEED"]).getrandbits(48)

# A child process would take the input of this one for its own.
os.environ["PYTHONPATH"] = os.environ["PYTHONPATH"].partition(os.pathsep)[2]
