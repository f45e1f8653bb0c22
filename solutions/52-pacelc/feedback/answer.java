class MyClassifier implements Classifier {
    @Override public String letters(List<Asked> all, java.time.Duration cut,
            java.time.Duration healed, java.time.Duration far) {
        boolean available = true;
        long sum = 0, answers = 0;
        for (Asked a : all) {
            boolean during = a.at().compareTo(cut) >= 0 && a.at().compareTo(healed) < 0;
            // Available means that every request is answered, so one miss decides.
            if (during && a.took() == null) available = false;
            // The second half is about normal operation, and needs a response time.
            if (during || a.took() == null) continue;
            sum += a.took().toNanos();
            answers++;
        }
        // Multiplying instead of dividing compares the average without rounding.
        return (available ? "PA" : "PC") + (sum < answers * far.toNanos() ? "/EL" : "/EC");
    }
}
