package distsys.run.program;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import distsys.run.program.NodeProgram.DoesNotFit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Builds the folder or file {@code source} with the command {@code go}. The flags and variables: https://pkg.go.dev/cmd/go */
record GoBuild(String go, Path source) {

    /** The overlay collects garbage between steps; the limit is for a single step that allocates a lot. */
    private static final Map<String, String> LOCK_STEP = Map.of("GOMAXPROCS", "1", "GOGC", "off", "GOMEMLIMIT", "512MiB");
    private static final Pattern OVERLAY_ERROR = Pattern.compile("(?m)^# (runtime$|syscall$|os$|net$|math/|crypto/|internal/)");

    Launch build(boolean lockStep, Consumer<String> progress) throws IOException {
        String name = String.valueOf(source.getFileName());
        boolean whole = Files.isDirectory(source);
        List<String> files = (whole ? files(source, "[!._]*.go") : List.of(source)).stream()
                .map(file -> "./" + file.getFileName()).filter(file -> !file.endsWith("_test.go")).toList();
        if (files.isEmpty()) throw new IllegalArgumentException(source + " has no Go files: " + FolderAdvice.of(source));
        // The user's GOFLAGS could rewrite go.mod (-mod=mod) or start threads (-race). An empty value would not override `go env -w`.
        var variables = new HashMap<>(Map.of("GOFLAGS", "-buildvcs=false"));
        String[] settings = run(variables, List.of("GOHOSTOS", "GOHOSTARCH", "GOMOD", "GOROOT", "GOMODCACHE", "GOVERSION"), "env")
                .orThrow("Go cannot build " + name).split("\n", -1);
        variables.putAll(Map.of("GOOS", settings[0], "GOARCH", settings[1]));
        String version = settings[5];
        List<String> target = whole && settings[2].endsWith("go.mod") ? List.of(".") : files;
        List<String> arguments = new ArrayList<>(target);
        if (lockStep) {
            variables.put("CGO_ENABLED", "0");
            Path overlay = overlay(Path.of(settings[3]), Path.of(settings[4]), version);
            arguments.addAll(0, List.of("-trimpath", "-tags=faketime", "-overlay=" + overlay));
        }
        progress.accept("Building " + name + " with " + version + " …");
        Path output = Workspace.folder().resolve(UUID.randomUUID().toString());
        var built = run(variables, arguments, "build", "-ldflags=-w", "-o", output.toString());
        if (lockStep && !built.ok()) {
            if (OVERLAY_ERROR.matcher(built.err()).find()) throw (DoesNotFit) unsupported(version).initCause(new IOException(built.err()));
            variables.put("CGO_ENABLED", "1");
            String cgo = run(variables, target, "list", "-e", "-deps", "-f", "{{if and .CgoFiles (not .Standard)}}C{{end}}").out();
            if (!cgo.isBlank()) throw new DoesNotFit(name + " uses cgo, which cannot run in virtual time.");
        }
        boolean needsOtherFiles = !whole && built.err().contains("undefined: ") && files(source.getParent(), "*.go").size() > 1;
        if (needsOtherFiles) built.orThrow(name + " does not compile on its own; if it needs the files beside it, name their folder");
        boolean noModule = built.err().contains("go.mod file not found");
        built.orThrow(name + (noModule ? " needs a module; run `go mod init node && go mod tidy` in its folder" : " does not compile"));
        if (!Files.isExecutable(output)) {
            String others = whole ? FolderAdvice.mainPackagesBelow(source) : "";
            throw new IllegalArgumentException(name + " is not a program: it needs `package main`."
                    + (others.isEmpty() ? "" : " Name one of the main packages below it:" + others));
        }
        List<String> command = List.of(Workspace.store(name, output).toString());
        return lockStep ? new Launch(name, command, LOCK_STEP, Language.GO) : new Launch(name, command, Map.of());
    }

    /** Writes edited copies of the sources under {@code root}, and returns the file that lists them for {@code -overlay}. */
    static Path overlay(Path root, Path moduleCache, String version) throws IOException {
        if (root.startsWith(moduleCache)) {
            throw new DoesNotFit("virtual time needs an installed Go, but " + version + " is a download in Go's module cache: "
                    + "install that version, or lower the one in go.mod.");
        }
        var texts = new TreeMap<>(Map.of(root.resolve("src/runtime/time_fake.go"), resource("lockstep.go")));
        for (String line : resource("edits.txt").lines().filter(line -> !line.isBlank() && !line.startsWith("#")).toList()) {
            String[] edit = line.split(" :: ");
            List<Path> named = new ArrayList<>();
            for (String name : edit[0].split(" ")) {
                Path glob = root.resolve("src").resolve(name);
                named.addAll(files(glob.getParent(), glob.getFileName().toString()));
            }
            boolean matched = false;
            for (Path file : named) {
                var matcher = Pattern.compile(edit[1]).matcher(texts.containsKey(file) ? texts.get(file) : Files.readString(file));
                if (!matcher.find()) continue;
                texts.put(file, matcher.replaceAll(edit[2].translateEscapes()));
                matched = true;
            }
            if (!matched) throw unsupported(version);
        }
        Map<String, String> copies = new TreeMap<>();
        for (Path file : texts.keySet()) copies.put(file.toString(), Workspace.store("go", texts.get(file).getBytes(UTF_8)).toString());
        return Workspace.store("overlay.json", new ObjectMapper().writeValueAsBytes(Map.of("Replace", copies)));
    }

    private static DoesNotFit unsupported(String version) throws IOException {
        String tested = resource("edits.txt").split("# Tested with ")[1].lines().findFirst().orElseThrow();
        return new DoesNotFit("virtual time does not work with " + version + " (it is tested with " + tested + ").");
    }

    private static String resource(String name) throws IOException {
        return new String(Workspace.resource("go/" + name), UTF_8);
    }

    private static List<Path> files(Path folder, String glob) throws IOException {
        List<Path> found = new ArrayList<>();
        if (!Files.isDirectory(folder)) return found;
        try (var entries = Files.newDirectoryStream(folder, glob)) {
            entries.forEach(found::add);
        }
        return found.stream().sorted().toList();
    }

    private Workspace.Result run(Map<String, String> variables, List<String> last, String... first) throws IOException {
        List<String> command = Stream.of(List.of(go), List.of(first), last).flatMap(List::stream).toList();
        return Workspace.run(Files.isDirectory(source) ? source : source.getParent(), variables, command);
    }
}
