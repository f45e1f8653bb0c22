class MyChecker implements RegisterChecker {
    public boolean linearizable(List<Call> calls) {
        return explains(calls, null);
    }

    /** Whether the calls in left can be explained, if the register holds value. */
    boolean explains(List<Call> left, Long value) {
        if (left.stream().noneMatch(Call::isAnswered)) return true;             // what is left may never have happened
        // Real time: the next call must have begun before any other has returned.
        long firstReturn = left.stream().mapToLong(Call::returned).min().getAsLong();
        for (Call c : left) {
            if (c.called() > firstReturn) continue;                             // something returned before it was called
            if (!c.write() && !Objects.equals(c.value(), value)) continue;      // the register holds something else
            // A copy, so that the next choice starts from the same calls.
            var rest = new ArrayList<>(left);
            rest.remove(c);
            // One order is enough. If this choice fails, another may still work.
            if (explains(rest, c.write() ? c.value() : value)) return true;
        }
        return false;
    }
}
