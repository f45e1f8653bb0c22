class MySigner implements Signer {
    final Seal seal;

    MySigner(Seal seal) { this.seal = seal; }

    final Set<Boolean> seen = new TreeSet<>();

    @Override public void heard(int round, SignedOrder order) {
        if (!order.genuine() || order.hands() < round) return;
        if (seen.add(order.attack()) && round <= seal.traitors()) seal.passOn(order);
    }

    @Override public boolean attacks() {
        return seen.equals(Set.of(true));
    }
}
