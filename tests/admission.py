"""Starts more tests only while the cores are partly idle.

No fixed number of parallel tests fits two machines. On a fast machine, silos mostly wait for their timers. On a slow machine, the same
silos starve each other, and miss their deadlines.

Before a collection of tests begins, Shared/TestAdmission.cs connects to a socket, and waits for one byte. The connection closes when the
collection or its process ends.
"""
import os
import socket
import tempfile
import time
from collections import deque
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from itertools import chain
from pathlib import Path
from select import select

# So many collections run even if other programs fill the cores.
MIN_COLLECTIONS = 2
# Bounds the memory, and the load in a container whose quota is smaller than its cores.
MAX_PROJECTS = 6
# The seconds after which the load of a new collection shows.
INTERVAL = 0.5
# About this share of the cores stays unused once no work of a lower priority is left.
MIN_IDLE_SHARE = 0.08


class Cores:
    """The recent load of the cores that this process may use."""

    def __init__(self):
        self.names = {f"cpu{number}" for number in os.sched_getaffinity(0)}
        self.samples = deque([self.read()], maxlen=4)

    def read(self):
        """The idle and the busy ticks. Work at a lower priority yields to the tests, so it counts as idle."""
        rows = [map(int, row[1:8]) for row in map(str.split, Path("/proc/stat").read_text().splitlines()) if row[0] in self.names]
        user, nice, system, idle, iowait, irq, softirq = map(sum, zip(*rows))
        yielding = nice if os.nice(0) <= 0 else 0
        return idle + iowait + yielding, user + nice - yielding + system + irq + softirq

    def have_room(self):
        """Takes a sample. The cores must have had room since each kept sample, so a short lull admits nothing."""
        idle, busy = now = self.read()
        since = [(idle - idle_then, busy - busy_then) for idle_then, busy_then in self.samples]
        self.samples.append(now)
        return all(idle > MIN_IDLE_SHARE * (idle + busy) for idle, busy in since)


class Collections:
    """The collections that wait, and those that run."""

    def __init__(self, directory):
        self.directory, self.running = directory, []
        # The waiting collections of each project, by its listener.
        self.queues = {}

    def add_project(self):
        """Returns the path of the project's socket."""
        path = f"{self.directory}/{len(self.queues)}"
        self.queues[socket.create_server(path, family=socket.AF_UNIX)] = deque()
        return path

    def next_queue(self):
        """The earliest project comes first. A long project that ended last could not fill the cores, because its tests often wait."""
        return next(filter(None, self.queues.values()), None)

    def serve(self, limit):
        """Keeps up to `limit` collections running, for one interval."""
        end = time.monotonic() + INTERVAL
        while (left := end - time.monotonic()) > 0:
            while len(self.running) < limit and (queue := self.next_queue()):
                self.running.append(queue.popleft())
                # The process may have crashed. Its connection is then readable, as after any other end.
                with suppress(ConnectionError):
                    self.running[-1].send(b"!")
            for ready in select([*self.queues, *self.running], [], [], left)[0]:
                if ready in self.queues:
                    self.queues[ready].append(ready.accept()[0])
                else:
                    self.running.remove(ready)
                    ready.close()

    def close(self):
        for each in chain(self.queues, self.running, *self.queues.values()):
            each.close()


def run_admitted(projects):
    """Calls each project, in order, with the variables for its process. A project starts only if no collection of the others waits."""
    pending, started, cores = deque(projects), [], Cores()
    with tempfile.TemporaryDirectory() as directory, ThreadPoolExecutor(MAX_PROJECTS) as pool:
        with closing(Collections(directory)) as collections:
            while (active := sum(not each.done() for each in started)) or pending:
                has_room = cores.have_room()
                if pending and not collections.next_queue() and active < (MAX_PROJECTS if has_room else 1):
                    started.append(pool.submit(pending.popleft(), {"TEST_ADMISSION": collections.add_project()}))
                collections.serve(max(MIN_COLLECTIONS, len(collections.running) + 1 if has_room else 0))
    for each in started:
        each.result()
