class MyDiagnosis implements Diagnosis {
    public String of(int questions, int boundMillis, List<Answer> answers) {
        boolean wrong = false, late = false;
        int last = 0;                                           // the last question that was answered
        for (Answer a : answers) {
            if (!a.right()) wrong = true;
            if (a.millis() > boundMillis) late = true;
            last = Math.max(last, a.question());
        }
        if (wrong) return "byzantine";
        if (late) return "timing";
        if (answers.size() < last) return "omission";           // some are missing before it
        return last < questions ? "crash" : "none";
    }
}
