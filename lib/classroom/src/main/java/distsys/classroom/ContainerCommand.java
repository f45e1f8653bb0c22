package distsys.classroom;

import distsys.classroom.files.Console;
import distsys.classroom.intake.Intake;
import distsys.classroom.week.Catalogue;
import distsys.classroom.week.Week.Setting;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The command that grades a saved week in a container, as docs/isolation.md explains it. */
final class ContainerCommand {

    private ContainerCommand() {}

    /** Each folder keeps its path, so that those in the week's settings stay right. */
    static String of(Intake intake) {
        Path out = intake.out.toAbsolutePath().normalize();
        String classPath = System.getProperty("java.class.path");
        Path jar = Path.of(classPath.split(File.pathSeparator)[0]).toAbsolutePath();
        List<Path> solutions = Stream
                .of(System.getProperty(Catalogue.SOLUTIONS, "").split(File.pathSeparator))
                .filter(folder -> !folder.isEmpty())
                .map(folder -> Path.of(folder).toAbsolutePath().normalize()).distinct().toList();
        var words = new ArrayList<>(List.of("podman", "run", "--rm", "--network", "none",
                "--security-opt", "unmask=ALL", "-e", "LANG=C.UTF-8"));
        Stream.concat(solutions.stream(), Stream.of(jar.getParent(),
                        intake.week.path(Setting.SUBMISSIONS), intake.week.path(Setting.STUDENTS)))
                .filter(path -> path != null && Files.exists(path))
                .forEach(path -> words.addAll(List.of("-v", path + ":" + path + ":ro")));
        words.addAll(List.of("-v", out + ":" + out, "eclipse-temurin:25", "java", "-Xmx1g",
                "-XX:+UseSerialGC", "-D" + Catalogue.SOLUTIONS + "="
                        + solutions.stream().map(Path::toString).collect(Collectors.joining(":")),
                "-cp", jar.toString(), "distsys.judge.submissions.GradeFolder", out.toString()));
        return words.stream().map(Console::quoted).collect(Collectors.joining(" "));
    }
}
