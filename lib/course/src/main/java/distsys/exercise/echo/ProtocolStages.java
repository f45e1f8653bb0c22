package distsys.exercise.echo;

import distsys.algo.echo.Speaker;
import distsys.exercise.echo.Dialogue.Sort;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.see.SpaceTime;
import java.util.List;
import org.junit.jupiter.api.DisplayName;

/** The stages' own checks for {@link ProtocolExercise}. Each applies all its rules, but only to the lines that the stage adds. */
final class ProtocolStages {

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Follow the line in the report through `hear`. Does it reach `init` or `echo`, and what do they "
                    + "return?",
            "Each request gets one response, sent under the node's name, and nothing else is returned. An "
                    + "echo can be any JSON value, even null.",
            "In `hear`, switch on `e.type()`. In `init`, set `me` from node_id before you call `reply`. In "
                    + "`echo`, reply echo_ok with the key echo and the body's value for that key."})
    @DisplayName("init gets init_ok, and an echo comes back unchanged")
    void echoes(Trials<Speaker> trials) {
        trials.each(trial -> check(trial, "The node learns its name, and echoes",
                Sort.ECHO, Sort.ECHO));
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "What is wrong with the line in the report? Follow it through `hear`, and then `init` or `echo`.",
            "Without an envelope and a msg_id, there is no request to answer. Code 10 means an unknown type, "
                    + "and 12 a malformed request. Codes are numbers.",
            "Return `List.of()` if `e` is null or a request has no msg_id. Call `error` with 12 if the type "
                    + "is empty, if `init` finds `me` already set, or if `containsKey` finds no echo. Use 10 for an "
                    + "unknown type."})
    @DisplayName("A bad request gets the right error, and a line that cannot be answered is ignored")
    void rejects(Trials<Speaker> trials) {
        trials.each(trial -> check(trial, "Four requests get errors, and three lines get no response",
                Sort.UNKNOWN_TYPE, Sort.NO_TYPE, Sort.ECHO_BARE, Sort.INIT_AGAIN, Sort.NO_NUMBER, Sort.NO_JSON, Sort.NO_BODY));
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Follow the line in the report through `hear`. Does a cas reach `cas`, and does a response reach "
                    + "`answered`?",
            "A line with in_reply_to is a response, with or without a msg_id. Responses can come in any "
                    + "order, twice, or unasked.",
            "In `hear`, test `inReplyTo()` before `msgId()`. In `answered`, remove that number from "
                    + "`serving`. If a request was there, answer that request with cas_ok or the store's error code. "
                    + "Otherwise return `List.of()`."})
    @DisplayName("A cas goes to the store, and its client gets the store's result once")
    void relays(Trials<Speaker> trials) {
        trials.each(trial -> check(trial, "Each result from the store reaches the client once",
                Sort.CAS, Sort.CAS, Sort.STORE_DOES, Sort.STORE_REFUSES, Sort.STRANGE_ANSWER));
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "What does `late` return, and what does it leave in `serving`?",
            "A silent store may still have carried out the cas, so the error must be indefinite. After that "
                    + "error, the client is no longer waiting.",
            "In `late`, remove the request from `serving`. If it was there, answer it with error 0."})
    @DisplayName("After a timeout, the client gets one error, whose code is truthful")
    void timesOut(Trials<Speaker> trials) {
        trials.each(trial -> check(trial, "A timeout gives an indefinite error, and a late response is ignored",
                Sort.CAS, Sort.LATE, Sort.CAS, Sort.STORE_AFTER_ALL));
    }

    private static void check(Trial<Speaker> trial, String title, Sort... script) {
        var run = Dialogue.scripted(trial, List.of(script), soFar -> judge(trial, soFar));
        trial.illustrate(() -> SpaceTime.of(run.trace()).title(title).withArguments());
    }

    private static void judge(Trial<Speaker> trial, Dialogue run) {
        ProtocolExercise.writesMessages(trial, run);
        ProtocolExercise.welcomesOnce(trial, run);
        ProtocolExercise.refusesMalformed(trial, run);
        ProtocolExercise.eachOnce(trial, run);
        ProtocolExercise.truthful(trial, run);
    }
}
