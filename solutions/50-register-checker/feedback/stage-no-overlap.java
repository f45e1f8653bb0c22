class MyChecker implements RegisterChecker {
    public boolean linearizable(List<Call> calls) {
        return explains(calls, null);
    }

    boolean explains(List<Call> left, Long value) {
        // No read is left that could contradict the register.
        if (left.isEmpty()) return true;
        Call c = left.getFirst();                    // no other call can come first
        // Values are Long objects or null, so == cannot compare them.
        if (!c.write() && !Objects.equals(c.value(), value)) return false;
        var rest = new ArrayList<>(left);
        rest.remove(c);
        // Only a write changes what the later calls find.
        return explains(rest, c.write() ? c.value() : value);
    }
}
