"""Puts threads, locks and queues under the scheduler's control.

The standard library builds RLock, Condition, Event, Semaphore, Barrier, Timer, Queue and the
executors on Lock and Thread, so they run unchanged. The private names here are those of
Lib/threading.py and Lib/concurrent/futures in CPython 3.9 to 3.15.
"""

from __future__ import annotations

import _thread
import asyncio
import collections
import concurrent.futures.thread
import functools
import itertools
import logging
import os
import queue
import threading
import types
from _thread import allocate_lock, start_new_thread
from typing import Any, Callable

from lockstep_patch import patch
from lockstep_scheduler import Scheduler, Task

CORES = 4  # decides the default size of a pool, which must not depend on the machine

# Many asyncio nodes have only this thread, to read stdin. It runs until it waits, which adds no
# latency to their messages and keeps the runs of their saved seeds.
FIRST_ASYNCIO_WORKER = "asyncio_0"


class PlainLock:
    """https://docs.python.org/3/library/threading.html#lock-objects, without switch points."""

    scheduler: Scheduler

    def __init__(self) -> None:
        self._held = False
        self._waiters: list[Task] = []

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        if timeout != -1:
            allocate_lock().acquire(blocking, timeout)  # raises Python's own error if it is wrong
        if self._held:
            seconds = 0 if not blocking else None if timeout == -1 else timeout
            if not self.scheduler.wait_until(lambda: not self._held, seconds, self._waiters):
                return False
        self._held = True
        return True

    def release(self) -> None:
        if not self._held:
            raise RuntimeError("release unlocked lock")
        self._held = False
        self.scheduler.wake_one(self._waiters)

    def locked(self) -> bool:
        return self._held

    def __enter__(self) -> bool:
        return self.acquire()

    def __exit__(self, *_: object) -> None:
        self.release()

    def _at_fork_reinit(self) -> None:
        """Modules register this with os.register_at_fork()."""
        self._held = False


class Lock(PlainLock):
    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        self.scheduler.switch_point()
        return super().acquire(blocking, timeout)

    def release(self) -> None:
        super().release()
        self.scheduler.switch_point()

    def locked(self) -> bool:
        self.scheduler.switch_point()
        return super().locked()


class SimpleQueue:
    """https://docs.python.org/3/library/queue.html#simplequeue-objects

    It takes no lock, because put() must be reentrant: executors call it from a weakref callback.
    """

    scheduler: Scheduler
    __class_getitem__: Any = classmethod(types.GenericAlias)

    def __init__(self) -> None:
        self._items: collections.deque[object] = collections.deque()
        self._waiters: list[Task] = []

    def put(self, item: object, block: bool = True, timeout: float | None = None) -> None:
        self._items.append(item)
        self.scheduler.wake_one(self._waiters)
        self.scheduler.switch_point()

    def get(self, block: bool = True, timeout: float | None = None) -> object:
        if block and timeout is not None and timeout < 0:
            raise ValueError("'timeout' must be a non-negative number")
        self.scheduler.switch_point()
        if not self.scheduler.wait_until(lambda: self._items, timeout if block else 0, self._waiters):
            raise queue.Empty
        return self._items.popleft()

    def put_nowait(self, item: object) -> None:
        self.put(item)

    def get_nowait(self) -> object:
        return self.get(block=False)

    def qsize(self) -> int:
        self.scheduler.switch_point()
        return len(self._items)

    def empty(self) -> bool:
        return self.qsize() == 0


class Lifecycle:
    """Starts threads as tasks, and passes the turn on when they end."""

    def __init__(self, scheduler: Scheduler) -> None:
        self.scheduler = scheduler
        self.ending: Any = None  # the thread that the reaper is to wait for
        self.reaper_gate = allocate_lock()
        self.reaper_gate.acquire()
        self.has_reaper = False

    def start(self, real_start: Callable[..., object], bootstrap: Any, *args: Any, **kwargs: Any) -> object:
        """Thread.start() calls this with the method that the new thread is to run."""
        task = self.scheduler.new_task()
        arrived = allocate_lock()  # until it has the turn, a new thread must not run beside this one
        arrived.acquire()

        def run() -> None:
            task.system_id = _thread.get_ident()
            arrived.release()
            task.gate.acquire()
            self.scheduler.resume_gc()
            try:
                bootstrap()
            finally:
                self.ending = bootstrap.__self__
                self.reaper_gate.release()

        if not self.has_reaper:
            self.has_reaper = True
            start_new_thread(self.reap, (arrived,))
            arrived.acquire()
        handle = real_start(run, *args, **kwargs)
        arrived.acquire()
        bootstrap.__self__._lockstep_task = task
        self.scheduler.admit(task)
        if bootstrap.__self__.name != FIRST_ASYNCIO_WORKER or self.scheduler.alive > 2:
            self.scheduler.interleaves = True
        return handle

    def reap(self, arrived: _thread.LockType) -> None:
        """A thread keeps the turn until it is gone, because its thread-local data may have finalizers."""
        arrived.release()
        while True:
            self.reaper_gate.acquire()
            wait_until_gone(self.ending)
            self.ending = None
            self.scheduler.retire().gate.release()

    def join_all(self) -> None:
        """When the main thread has ended, Python waits for every thread that is not a daemon."""
        self.scheduler.mark_done()
        while True:
            tasks = [task_of(thread) for thread in threading.enumerate() if not thread.daemon]
            running = [task for task in tasks if task and not task.done]
            if not running:
                return
            self.join(running[0], None)

    def join(self, task: Task, seconds: float | None) -> None:
        self.scheduler.switch_point()
        self.scheduler.wait_until(lambda: task.done, seconds, task.joiners)


def wait_until_gone(thread: Any) -> None:
    """Like the real join(), which would register the caller as a thread of the node's."""
    if hasattr(thread, "_wait_for_tstate_lock"):  # up to Python 3.12
        thread._wait_for_tstate_lock()
    else:
        (getattr(thread, "_os_thread_handle", None) or thread._handle).join()


def task_of(thread: threading.Thread) -> Task | None:
    """None if the thread has not been started."""
    return getattr(thread, "_lockstep_task", None)


def install_locks(scheduler: Scheduler) -> None:
    real_is_set = threading.Event.is_set

    def is_set(event: threading.Event) -> bool:
        scheduler.switch_point()  # it takes no lock, but threads poll it
        return real_is_set(event)

    def peek_clock() -> float:
        """For timeouts. Unlike time.monotonic(), it takes no virtual time."""
        return (scheduler.protocol.now - scheduler.protocol.origin) / 1e9

    PlainLock.scheduler = SimpleQueue.scheduler = scheduler
    patch(_thread, allocate_lock=PlainLock)  # a thread may lose the turn while it imports a module
    patch(threading, Lock=Lock, _allocate_lock=Lock, _CRLock=None, _time=peek_clock)
    patch(threading.Event, is_set=is_set)
    patch(queue, SimpleQueue=SimpleQueue, time=peek_clock)
    # These modules are already imported, and hold their locks across switch points.
    patch(functools, RLock=threading.RLock)
    patch(logging, _lock=threading.RLock())
    patch(logging.lastResort, lock=threading.RLock())
    patch(concurrent.futures.thread, _global_shutdown_lock=Lock())


def install_lifecycle(scheduler: Scheduler) -> None:
    lifecycle = Lifecycle(scheduler)
    real_join, real_is_alive = threading.Thread.join, threading.Thread.is_alive

    def join(thread: threading.Thread, timeout: float | None = None) -> None:
        task = task_of(thread)
        if task is None or task is scheduler.current:
            real_join(thread, timeout)  # raises Python's own error
        else:
            lifecycle.join(task, timeout)

    def is_alive(thread: threading.Thread) -> bool:
        task = task_of(thread)
        return real_is_alive(thread) and not (task and task.done)

    start = "_start_new_thread" if hasattr(threading, "_start_new_thread") else "_start_joinable_thread"
    setattr(threading, start, functools.partial(lifecycle.start, getattr(threading, start)))
    patch(threading.Thread, join=join, is_alive=is_alive)
    patch(threading.main_thread(), _lockstep_task=scheduler.current)
    vars(threading)["_threading_atexits"].insert(0, lifecycle.join_all)  # the first one runs last


def install_asyncio(scheduler: Scheduler) -> None:
    real_run_in_executor: Any = asyncio.BaseEventLoop.run_in_executor

    def run_in_executor(*args: Any, **kwargs: Any) -> object:
        future = real_run_in_executor(*args, **kwargs)
        if not scheduler.interleaves:
            scheduler.let_others_run()
        return future

    patch(asyncio.BaseEventLoop, run_in_executor=run_in_executor)


def install_identities(scheduler: Scheduler) -> None:
    """Replaces the ids and memory addresses that would differ from run to run."""
    serials = itertools.count(1)

    def number() -> int:
        return scheduler.current.number

    def serial(owner: object) -> int:
        return int(vars(owner).setdefault("_lockstep_serial", next(serials)))

    main = threading.main_thread()
    patch(main, _ident=number(), _native_id=number())
    patch(threading, get_ident=number, get_native_id=number, _active={number(): main})
    # Executors keep threads and futures in sets, and wait() locks futures in the order of their id().
    patch(threading.Thread, __hash__=serial)
    patch(concurrent.futures.Future, __hash__=serial)
    patch(vars(concurrent.futures)["_base"], id=serial)
    for name in "cpu_count", "process_cpu_count":
        if hasattr(os, name):
            setattr(os, name, lambda: CORES)


def install(scheduler: Scheduler) -> None:
    install_locks(scheduler)
    install_lifecycle(scheduler)
    install_asyncio(scheduler)
    install_identities(scheduler)
