package distsys.slips;

/** A compiler error at positions in a snippet. Its code is a key of javac's {@code compiler.properties}, without "compiler.err.". */
record Problem(String code, int start, int at, int end, String message) {

    private static final int WIDEST_MARK = 60;

    static Problem of(String source, String code, long start, long position, long end, String message) {
        int at = Math.clamp(position, 0, source.length());
        return new Problem(code.replace("compiler.err.", ""), Math.clamp(start, 0, at), at, Math.clamp(end, at, source.length()), message);
    }

    Slip slip(String source, String advice) {
        if (end - start <= WIDEST_MARK && !source.substring(start, end).contains("\n")) {
            return new Slip(source, start, end, advice, message);
        }
        int wordEnd = Math.min(at + 1, source.length());
        while (wordEnd < source.length() && Character.isJavaIdentifierPart(source.charAt(wordEnd))) wordEnd++;
        return new Slip(source, at, wordEnd, advice, message);
    }
}
