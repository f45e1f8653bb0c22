package distsys.see.view;

import distsys.see.canvas.Sheet;
import distsys.see.html.Scripts;
import distsys.see.spacetime.Page;
import distsys.trace.Packed;

/** The debugger's script. Only an output that opens with the code carries it; any other gets it from the engine on request. */
public final class CodePane {

    /** At most this many bytes of an output are the script. */
    static final int SCRIPT_BYTES = 22_000;
    private static final String CSS = Sheet.resource("live/view.css") + Sheet.resource("code/code.css");
    private static final Scripts.Script SCRIPT = Scripts.script(CSS, parts("code/start"));

    private CodePane() {}

    private static String[] parts(String last) {
        return new String[] {"live/elements", "code/tape", "code/moment", "code/questions", "code/listing", "code/pane", last};
    }

    /** A JavaScript function that installs the debugger in the card that it is given. */
    public static String script() {
        return Scripts.ofControls(CSS, parts("code/install"));
    }

    static String packed(String code) {
        return Packed.word("dsc1:", code);
    }

    /** A script element that opens the code in the cards of the class {@code id}. */
    static String element(String id, String packed) {
        return SCRIPT.element(id, packed, "{}");
    }

    /** A document in which the debugger fills the window. */
    static String page(String title, String html) {
        return Page.document(title, """
                :root{color-scheme:light dark}body{margin:8px}main{max-width:1500px;margin:auto;--ds-height:max(520px,100vh - 130px)}
                .ds-view{margin:auto!important}
                """, html);
    }
}
