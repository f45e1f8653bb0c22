class MyChecker implements RegisterChecker {
    public boolean linearizable(List<Call> calls) {
        return explains(calls, null);
    }

    boolean explains(List<Call> left, Long value) {
        if (left.isEmpty()) return true;
        Call first = left.get(0);
        if (!first.write() && !Objects.equals(first.value(), value)) return false;
        return explains(left.subList(1, left.size()), first.value());
    }
}
