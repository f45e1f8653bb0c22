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
            case Submit job -> {
                user = from;
                maps = job.maps();
                parts = job.parts();
            }
            case Started() -> free.add(from);
            // A crash sends no message, so silence is the only sign of it.
            case Silent(NodeId worker) -> lost(worker);
            // The sender is healthy. Once out of busy, its task is waiting again.
            case Failed _ -> done(from);
            case Done(MapTask task) -> {
                done(from);
                // The output stays on the worker's disk, so remember who has it.
                mapped.putIfAbsent(task.number(), from);
            }
            case Done(ReduceTask task) -> {
                done(from);
                reduced.add(task.part());
                if (reduced.size() == parts) send(user, new Finished());
            }
            default -> { }
        }
        switch (message) {                                   // any worker's message
            case Started _, Alive _, Done _, Failed _ ->
                    after(seconds(20), new Silent(from));
            default -> { }
        }
        // Any message may free a worker, or make several tasks ready.
        while (reduced.size() < parts && !free.isEmpty()) {
            Task task = next();
            if (task == null) break;
            NodeId worker = free.pollFirst();
            busy.put(worker, task);
            send(worker, task);
        }
    }

    /** This worker's task has ended, so it is free. */
    void done(NodeId worker) {
        busy.remove(worker);
        free.add(worker);
    }

    /** Stage 2: forgets a dead worker, and all that was lost with it. */
    void lost(NodeId worker) {
        // Completed reduce tasks stay completed: their files are in shared storage.
        done(worker);
        free.remove(worker);
        mapped.values().removeIf(worker::equals);            // that was on its disk
    }

    /** A waiting task that can start now, or null if there is none. */
    Task next() {
        // A task is waiting unless it is completed or taken. So there is no queue to
        // keep up to date.
        Set<Integer> mapping = new TreeSet<>(), reducing = new TreeSet<>();
        busy.forEach((worker, task) -> {
            if (task instanceof MapTask map) mapping.add(map.number());
            if (task instanceof ReduceTask reduce) reducing.add(reduce.part());
        });
        for (int map = 0; map < maps; map++) {
            if (mapped.containsKey(map) || mapping.contains(map)) continue;
            return new MapTask(map, parts);
        }
        // A reduce task needs a region of every map task.
        if (mapped.size() < maps) return null;               // the barrier
        for (int part = 0; part < parts; part++) {
            if (reduced.contains(part) || reducing.contains(part)) continue;
            return new ReduceTask(part, mapped, "out-" + part);
        }
        return null;
    }
}
