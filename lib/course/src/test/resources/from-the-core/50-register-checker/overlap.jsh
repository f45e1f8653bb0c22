class MyChecker implements RegisterChecker {
    public boolean linearizable(List<Call> calls) {
        return explains(calls, null);
    }

    boolean explains(List<Call> left, Long value) {
        if (left.isEmpty()) return true;
        for (Call first : left) {
            if (left.stream().anyMatch(other -> other.returned() < first.called())) continue;
            if (!first.write() && !Objects.equals(first.value(), value)) continue;
            var rest = new ArrayList<>(left);
            rest.remove(first);
            if (explains(rest, first.value())) return true;
        }
        return false;
    }
}
