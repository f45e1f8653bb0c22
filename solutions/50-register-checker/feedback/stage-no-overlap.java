class MyChecker implements RegisterChecker {
    public boolean linearizable(List<Call> calls) {
        return explains(calls, null);
    }

    boolean explains(List<Call> left, Long value) {
        if (left.isEmpty()) return true;
        Call c = left.getFirst();                    // no other call can come first
        if (!c.write() && !Objects.equals(c.value(), value)) return false;
        var rest = new ArrayList<>(left);
        rest.remove(c);
        return explains(rest, c.write() ? c.value() : value);
    }
}
