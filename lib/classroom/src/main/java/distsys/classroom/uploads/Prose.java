package distsys.classroom.uploads;

import distsys.classroom.week.Catalogue;
import distsys.classroom.week.WrittenQuestion;
import distsys.judge.source.Notebook;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds what a student has written in words. Students replace the answer's cell, add others, write
 * into the question and rename the file, so an answer is whatever we did not put there ourselves.
 */
final class Prose {

    /** Characters of one answer that are kept. */
    private static final int LONGEST = 50_000;
    /** What nbgrader_config.py and tools/course/content/copies.py put into an empty answer. */
    private static final Pattern PLACEHOLDER = Pattern.compile(
            "\\*Your answer(\\.|: a double click on this line opens the cell\\.)\\*");
    private static final Pattern LESSONS_OWN = Pattern.compile("c\\d{3}(-\\d+)?");
    /** The ids that JupyterLab and nbformat give a new cell: a UUID, or its first eight digits. */
    private static final Pattern NEW_CELL = Pattern.compile("[0-9a-f]{8}(-[0-9a-f-]{27})?");
    private static final Pattern HIDDEN =
            Pattern.compile("(?is)<(head|style|script)\\b.*?(</\\1>|$)");
    private static final Pattern BREAK =
            Pattern.compile("(?i)<(br|/p|/div|/li|/tr|/h\\d)\\b[^<>]*>");

    private Prose() {}

    /** By question, what this notebook answers; or else its loose text. */
    static Map<String, String> in(Notebook.Contents notebook) {
        if (!notebook.work().problem().isEmpty()) return Map.of();
        Map<String, String> answers = answers(notebook.cells());
        return !answers.isEmpty() ? answers : Map.of(Submission.UNASSIGNED,
                loose(notebook.cells(), !notebook.work().answers().isEmpty()));
    }

    /** Markdown doesn't show the second line, which tells two pictures of one name apart. */
    static String ofPicture(String name, String digest) {
        return "*This is a picture: `" + name + "`.*\n\n[contents]: " + digest;
    }

    /** By the id of each question that these cells contain, the answer; it may be empty. */
    private static Map<String, String> answers(List<Notebook.Cell> cells) {
        Set<String> names = cells.stream().flatMap(cell -> cell.names().stream())
                .collect(Collectors.toSet());
        Set<String> texts = cells.stream().map(cell -> cell.text().strip())
                .collect(Collectors.toSet());
        var answers = new TreeMap<String, String>();
        Catalogue.written().forEach((id, question) -> {
            if (names.contains("written:" + id) || names.contains("answer:" + id)) {
                answers.put(id, inLesson(cells, id));
            } else if (names.contains(id + "-question") || names.contains(id + "-answer")
                    || isRecognizedByText(question, texts)) {
                answers.put(id, joined(cells.stream().map(c -> added(c, question)).toList()));
            }
        });
        return answers;
    }

    /**
     * What a student has written in a notebook that contains no question.
     *
     * @param answersCode whether it answers an exercise, so that most of it is ours or is code
     */
    private static String loose(List<Notebook.Cell> cells, boolean answersCode) {
        // Some editors give a new cell no id, and some remove all ids.
        boolean hasIds = cells.stream().filter(cell -> cell.names().isEmpty()).count() * 2
                < cells.size();
        return joined(cells.stream()
                .filter(cell -> !answersCode || !cell.isCode()
                        && (hasIds || !cell.names().isEmpty())
                        && cell.names().stream().allMatch(NEW_CELL.asMatchPredicate()))
                .map(Notebook.Cell::text).toList());
    }

    /** For a notebook that has lost its metadata. Many questions share one of these two cells. */
    private static boolean isRecognizedByText(WrittenQuestion question, Set<String> texts) {
        return texts.contains(question.cells().getFirst().strip())
                && texts.contains(question.cells().getLast().strip());
    }

    private static String added(Notebook.Cell cell, WrittenQuestion question) {
        String text = cell.text().strip();
        return question.cells().stream().map(String::strip).filter(text::startsWith)
                .max(Comparator.comparingInt(String::length))
                .map(given -> text.substring(given.length())).orElse(text);
    }

    /**
     * In a lesson, the answer is among the cells between the question and the lesson's next cell.
     */
    private static String inLesson(List<Notebook.Cell> cells, String id) {
        var parts = new ArrayList<String>();
        boolean isBelowQuestion = false;
        for (Notebook.Cell cell : cells) {
            Set<String> names = cell.names();
            boolean isModel = cell.text().startsWith("<details><summary>");
            if (names.contains("answer:" + id)) {
                parts.add(cell.text());
                isBelowQuestion = true;
            } else if (names.contains("written:" + id)) {
                isBelowQuestion = true;
            } else if (names.stream().anyMatch(LESSONS_OWN.asMatchPredicate())
                    || isModel && names.isEmpty()) {
                isBelowQuestion = false;
            } else if (isBelowQuestion && !isModel) {
                parts.add(cell.text());
            }
        }
        return joined(parts);
    }

    private static String joined(List<String> parts) {
        return shortened(parts.stream()
                .map(part -> PLACEHOLDER.matcher(part).replaceAll("").strip())
                .filter(part -> !part.isEmpty()).collect(Collectors.joining("\n\n")));
    }

    static String shortened(String text) {
        if (text.length() <= LONGEST) return text.strip();
        return text.substring(0, LONGEST) + "\n\n(The rest is only in the student's file.)";
    }

    /** The words of what was typed into a platform's text box. They are escaped like any others. */
    static String ofHtml(String html) {
        String lines = BREAK.matcher(HIDDEN.matcher(html).replaceAll("")).replaceAll("\n\n");
        return shortened(lines.replaceAll("<[^<>]*>", "").replace("&nbsp;", " ")
                .replace("&lt;", "<").replace("&gt;", ">").replace("&quot;", "\"")
                .replaceAll("&#0?39;", "'").replace("&amp;", "&").replaceAll("(?m)^\\h+", ""));
    }
}
