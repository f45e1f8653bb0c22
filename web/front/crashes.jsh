// Asks the view what a reader's clicks would ask it (docs/touch.md), and saves the answers for tools/course/site/site_front.py.
{
    var json = new com.fasterxml.jackson.databind.ObjectMapper();
    String html = picture.html(), name = html.split("\"")[1];
    var front = json.createObjectNode().put("html", html);
    front.put("hello", distsys.see.touch.Responders.answer(json.createObjectNode().put("name", name).put("hello", true).toString()));
    var crashes = front.putArray("crashes");
    var question = json.createObjectNode().put("name", name);
    var changes = question.putArray("changes");
    var recordings = front.putArray("recordings");
    recordings.add(distsys.see.touch.Responders.answer(question.deepCopy().put("code", true).put("script", true).toString()));
    var run = election;
    for (var at : List.of(ms(600), ms(1200), ms(1800))) {
        NodeId leader = run.spans("role").stream().filter(span -> span.is(Role.LEADER) && span.from().compareTo(at) < 0)
                .filter(span -> span.to().compareTo(at) > 0).findFirst().orElseThrow().node();
        run = run.crashing(leader.name(), at, null);
        changes.addObject().put("kind", "crash").put("node", leader.index()).put("at", at.toNanos());
        crashes.addObject().put("name", leader.name()).put("answer", distsys.see.touch.Responders.answer(question.toString()))
                .set("changes", changes.deepCopy());
        recordings.add(distsys.see.touch.Responders.answer(question.deepCopy().put("code", true).toString()));
    }
    java.nio.file.Files.writeString(java.nio.file.Path.of("front.json"), front.toString());
}
