package distsys.classroom.intake;

import distsys.classroom.files.Digest;
import distsys.classroom.uploads.Stamp;
import distsys.classroom.uploads.Submission;
import distsys.classroom.uploads.UnreadFile;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one student or group has handed in for one written question. It gets one mark, and is as
 * late as the latest of its files.
 *
 * @param files   each with a different text, oldest first; a file whose answer is empty is listed
 *                only if there is no other
 * @param isGuess whether those files don't say which question they answer
 * @param unread  files such as a PDF that are part of it, which the marker must open elsewhere
 */
public record WrittenAnswer(String question, List<Submission> files, boolean isGuess,
                            List<UnreadFile> unread) {

    /**
     * @param all   everything of theirs
     * @param isDue if so, any loose text or unread file may be meant for it
     */
    static Optional<WrittenAnswer> among(List<Submission> all, List<UnreadFile> unread,
                                         String question, boolean isDue) {
        List<Submission> files = withText(all, question);
        List<Submission> loose = withText(all, Submission.UNASSIGNED);
        if (files.isEmpty() && !isDue) return Optional.empty();
        // Beside a text, a file that names no question may be about something else.
        boolean hasText = !files.isEmpty();
        List<UnreadFile> documents = unread.stream()
                .filter(file -> file.kind() == UnreadFile.Kind.CODE
                        || file.kind() == UnreadFile.Kind.DOCUMENT)
                .filter(file -> hasText ? file.assignment().equals(question)
                        : file.mayAnswer(question))
                .toList();
        boolean isGuess = !hasText && !loose.isEmpty();
        if (!hasText) {
            files = isGuess ? loose : all.stream()
                    .filter(file -> file.prose().containsKey(question)).limit(1).toList();
        }
        return files.isEmpty() && documents.isEmpty() ? Optional.empty()
                : Optional.of(new WrittenAnswer(question, files, isGuess, documents));
    }

    private static List<Submission> withText(List<Submission> files, String key) {
        var byText = new LinkedHashMap<String, Submission>();
        files.stream().sorted(Comparator.comparing(file -> file.stamp().source().isPlatform()
                        ? Instant.MIN : file.stamp().at()))
                .forEach(file -> byText.putIfAbsent(file.prose().getOrDefault(key, ""), file));
        byText.remove("");
        return List.copyOf(byText.values());
    }

    public String text(Submission file) {
        return file.prose().get(isGuess ? Submission.UNASSIGNED : question);
    }

    /** It begins with a letter, so that no spreadsheet takes it for a number. */
    public String digest() {
        return "a" + Digest.of(Stream.concat(files.stream().map(this::text),
                unread.stream().map(UnreadFile::digest)).collect(Collectors.joining()));
    }

    public boolean hasText() {
        return !files.isEmpty() && !text(files.getFirst()).isEmpty();
    }

    List<Stamp> stamps() {
        return Stream.concat(files.stream().map(Submission::stamp),
                unread.stream().map(UnreadFile::stamp)).toList();
    }
}
