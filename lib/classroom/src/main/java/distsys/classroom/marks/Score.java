package distsys.classroom.marks;

/** What one attempt has earned, before any late penalty. */
public sealed interface Score {

    record Points(double value) implements Score {}

    /** It may be worth anything up to the maximum. */
    record Unknown(Reason reason) implements Score {}

    /** A file such as a PDF. Beside code that has earned points, it is no attempt. */
    record NotCode() implements Score {}
}
