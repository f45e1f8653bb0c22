class MyClassifier implements Classifier {
    @Override public String letters(List<Asked> all, java.time.Duration cut,
            java.time.Duration healed, java.time.Duration far) {
        for (Asked request : all) {
            long sent = request.at().toNanos();
            boolean during = sent >= cut.toNanos() && sent < healed.toNanos();
            if (during && request.took() == null) return "PC/EL";
        }
        return "PA/EL";
    }
}
