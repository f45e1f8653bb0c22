class MyClassifier implements Classifier {
    @Override public String letters(List<Asked> all, java.time.Duration cut,
            java.time.Duration healed, java.time.Duration far) {
        for (Asked request : all) {
            // Rounding could move a request into or out of the partition.
            long sent = request.at().toNanos();
            boolean during = sent >= cut.toNanos() && sent < healed.toNanos();
            // Available means that every request is answered, so one miss decides.
            if (during && request.took() == null) return "PC/EL";
        }
        return "PA/EL";
    }
}
