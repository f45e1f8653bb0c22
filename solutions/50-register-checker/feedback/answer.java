class MyChecker implements RegisterChecker {
    public boolean linearizable(List<Call> calls) {
        return explains(calls, null);
    }

    /** Whether the calls in left can be explained, if the register holds value. */
    boolean explains(List<Call> left, Long value) {
        if (left.stream().noneMatch(Call::isAnswered)) return true;             // what is left may never have happened
        long firstReturn = left.stream().mapToLong(Call::returned).min().getAsLong();
        for (Call c : left) {
            if (c.called() > firstReturn) continue;                             // something returned before it was called
            if (!c.write() && !Objects.equals(c.value(), value)) continue;      // the register holds something else
            var rest = new ArrayList<>(left);
            rest.remove(c);
            if (explains(rest, c.write() ? c.value() : value)) return true;
        }
        return false;
    }
}
