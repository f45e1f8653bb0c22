class MyMaster extends Node<Object> {
    record Silent(NodeId worker) {}                          // a timer, for stage 2
    record Late(NodeId worker) {}                            // a timer, for stage 5

    NodeId user;
    int maps, parts, files;                                  // files: for stage 3
    final TreeSet<NodeId> free = new TreeSet<>();            // workers without a task
    final Map<NodeId, Task> busy = new TreeMap<>();          // worker → its task
    final Set<NodeId> late = new TreeSet<>();                // for stage 5
    final Map<Integer, NodeId> mapped = new TreeMap<>();     // completed map → worker
    final Set<Integer> reduced = new TreeSet<>();            // completed parts

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Submit(int maps, int parts) -> {
                user = from;
                this.maps = maps;
                this.parts = parts;
            }
            case Started() -> {
                lost(from);                                                 // it may have restarted
                free.add(from);
                after(seconds(20), new Silent(from));
            }
            case Alive() -> {
                if (!busy.containsKey(from)) free.add(from);                // perhaps it was considered dead, and is back
                after(seconds(20), new Silent(from));
            }
            // A crash sends no message, so silence is the only sign of it.
            case Silent(NodeId worker) -> lost(worker);
            // A slow worker may still finish first, so it stays busy.
            case Late(NodeId worker) -> late.add(worker);
            // The sender is healthy. Once out of busy, its task is waiting again.
            case Failed(Task task) -> done(from);
            case Done(MapTask task) -> {
                done(from);
                // The output stays on the worker's disk, so remember who has it.
                mapped.putIfAbsent(task.number(), from);
            }
            case Done(ReduceTask task) -> {
                done(from);
                if (reduced.add(task.part())) {                             // the first result counts
                    // A rename is atomic, so no reader sees half a file.
                    send(user, new Rename(task.file(), "out-" + task.part()));
                    if (reduced.size() == parts) send(user, new Finished());
                }
            }
            default -> { }
        }
        // A report shows that the worker is alive, even one that was considered dead.
        if (message instanceof Done || message instanceof Failed) after(seconds(20), new Silent(from));
        // Whatever has happened, a worker may be free now, or a task may be waiting.
        while (reduced.size() < parts && !free.isEmpty() && next() instanceof Task task) {
            NodeId worker = free.pollFirst();
            busy.put(worker, task);
            send(worker, task);
            after(seconds(60), new Late(worker));
        }
    }

    /** This worker's task has ended, so it is free. */
    void done(NodeId worker) {
        busy.remove(worker);
        // The minute belonged to the old task, and must not count for the next.
        late.remove(worker);
        cancel(new Late(worker));
        free.add(worker);
    }

    /** Stage 2: forgets a dead worker, and all that was lost with it. */
    void lost(NodeId worker) {
        // Completed reduce tasks stay completed: their files are in shared storage.
        done(worker);
        free.remove(worker);
        mapped.values().removeIf(worker::equals);                           // that was on its disk
    }

    /** A waiting task that can start now, or null if there is none. */
    Task next() {
        // A task is waiting unless it is completed or taken. So there is no queue to
        // keep up to date.
        var taken = new TreeSet<String>();
        busy.forEach((worker, task) -> {
            if (late.contains(worker)) return;                              // its task needs a backup
            taken.add(switch (task) {
                case MapTask map -> "map " + map.number();
                case ReduceTask reduce -> "reduce " + reduce.part();
            });
        });
        for (int map = 0; map < maps; map++) {
            if (!mapped.containsKey(map) && !taken.contains("map " + map)) return new MapTask(map, parts);
        }
        // A reduce task needs a region of every map task.
        if (mapped.size() < maps) return null;
        for (int part = 0; part < parts; part++) {
            // Its own file, also if the same worker tries again.
            if (!reduced.contains(part) && !taken.contains("reduce " + part)) return new ReduceTask(part, mapped, "file-" + files++);
        }
        return null;
    }
}
