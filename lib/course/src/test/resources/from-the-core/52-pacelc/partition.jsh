class MyClassifier implements Classifier {
    @Override public String letters(List<Asked> all, java.time.Duration cut,
            java.time.Duration healed, java.time.Duration far) {
        String first = "PA";
        for (Asked request : all) {
            boolean during = request.at().compareTo(cut) >= 0 && request.at().compareTo(healed) < 0;
            if (during && request.took() == null) first = "PC";
        }
        return first + "/EL";
    }
}
