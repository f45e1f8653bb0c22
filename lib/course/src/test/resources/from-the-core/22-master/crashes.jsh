class MyMaster extends Node<Object> {
    record Silent(NodeId worker) {}
    record Late(NodeId worker) {}

    NodeId user;
    int maps, parts, files;
    final TreeSet<NodeId> free = new TreeSet<>();
    final Map<NodeId, Task> busy = new TreeMap<>();
    final Set<NodeId> late = new TreeSet<>();
    final Map<Integer, NodeId> mapped = new TreeMap<>();
    final Set<Integer> reduced = new TreeSet<>();

    @Override protected void receive(NodeId from, Object message) {
        if (message instanceof Started || message instanceof Alive || message instanceof Done || message instanceof Failed) {
            after(seconds(20), new Silent(from));
        }
        switch (message) {
            case Submit job -> {
                user = from;
                maps = job.maps();
                parts = job.parts();
            }
            case Started started -> free.add(from);
            case Done(MapTask task) -> {
                done(from);
                mapped.put(task.number(), from);
            }
            case Done(ReduceTask task) -> {
                done(from);
                reduced.add(task.part());
                if (reduced.size() == parts) send(user, new Finished());
            }
            case Failed failed -> done(from);
            case Silent(NodeId worker) -> lost(worker);
            default -> {}
        }
        while (reduced.size() < parts && !free.isEmpty() && next() != null) {
            Task task = next();
            NodeId worker = free.pollFirst();
            busy.put(worker, task);
            send(worker, task);
        }
    }

    void done(NodeId worker) {
        busy.remove(worker);
        free.add(worker);
    }

    void lost(NodeId worker) {
        free.remove(worker);
        busy.remove(worker);
        mapped.values().removeIf(holder -> holder.equals(worker));
    }

    Task next() {
        Set<Integer> mapping = new TreeSet<>(), reducing = new TreeSet<>();
        for (NodeId worker : busy.keySet()) {
            if (busy.get(worker) instanceof MapTask task) mapping.add(task.number());
            if (busy.get(worker) instanceof ReduceTask task) reducing.add(task.part());
        }
        for (int m = 0; m < maps; m++) {
            if (!mapped.containsKey(m) && !mapping.contains(m)) return new MapTask(m, parts);
        }
        if (mapped.size() < maps) return null;
        for (int part = 0; part < parts; part++) {
            if (!reduced.contains(part) && !reducing.contains(part)) return new ReduceTask(part, mapped, "out-" + part);
        }
        return null;
    }
}
