package distsys.workbench;

import distsys.see.canvas.Tokens;
import distsys.see.text.Markup;

/** What the workbench's pages share. */
final class Html {

    private static final String HEAD = Tokens.themed("""
            <!doctype html><html lang='en'><meta charset='utf-8'><meta name='viewport' content='width=device-width'><title>%s</title><style>
            body{margin:20px auto;padding:0 12px;background:var(--ds-surface);color:var(--ds-ink);font:14px/1.45 Inter,"Segoe UI",Helvetica,Arial,sans-serif;max-width:1010px}
            h1{font-size:20px;margin:0 0 8px}h2{font-size:16px;margin:0 0 2px}.card{background:none;border:1px solid var(--ds-rule);border-radius:10px;padding:18px 24px;margin:14px 0}
            .why{padding:10px 14px;border-radius:8px;overflow-wrap:anywhere}.why.pass{background:var(--ds-done-tint)}.why.fail{background:var(--ds-harm-tint)}.why.unknown{background:var(--ds-surface)}
            h1.pass,td.pass{color:var(--ds-done)}h1.fail,td.fail{color:var(--ds-harm)}td.pass,td.fail,td.unknown{font-weight:600;white-space:nowrap}
            .sub{color:var(--ds-muted);font-size:12.5px}table{border-collapse:collapse;margin-top:8px}th{color:var(--ds-muted);font-weight:500;text-align:left;padding:5px 24px 5px 0}
            td{padding:5px 24px 5px 0;vertical-align:top}tr{border-top:1px solid var(--ds-rule)}.n{text-align:right;white-space:nowrap;font-variant-numeric:tabular-nums}
            pre{background:var(--ds-surface);padding:10px 14px;overflow-x:auto;font:12px/1.4 "JetBrains Mono","DejaVu Sans Mono",Menlo,Consolas,monospace}a{color:var(--ds-lead)}
            #stderr pre{position:relative;height:220px;overflow:auto}
            #stderr pre div{white-space:pre-wrap;overflow-wrap:anywhere;cursor:pointer}
            #stderr .now{background:var(--ds-wait-tint)}#stderr .later{color:var(--ds-muted)}pre.command{white-space:pre-wrap}
            </style><body>
            """);

    private Html() {}

    static String head(String title) {
        return HEAD.formatted(Markup.xml(title));
    }
}
