package zoobreak;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One run of the command zoobreak. */
final class Command {
    private Command() {}

    /** The command ends when its standard input closes, which happens even if this JVM is killed. */
    static Result run(List<String> command, Map<String, String> environment, String test) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().keySet().retainAll(environment.keySet());
        environment.forEach((name, value) -> {
            if (!value.equals(System.getenv(name))) { // an inherited value keeps its bytes in any locale
                builder.environment().put(name, value);
            }
        });
        Process process = builder.start();
        OutputStream lifeline = process.getOutputStream();
        try {
            Future<String> errors = inBackground(() -> lines(process.getErrorStream()).collect(Collectors.joining("\n")));
            Optional<Result> result = inBackground(() -> read(process.getInputStream(), test)).get();
            int code = process.waitFor();
            if (!result.isPresent()) {
                throw new IllegalStateException("zoobreak exited with " + code + " and no result: " + errors.get());
            }
            return result.get();
        } catch (ExecutionException e) {
            throw new IOException("cannot read the output of zoobreak", e.getCause());
        } finally {
            lifeline.close();
        }
    }

    private static Optional<Result> read(InputStream output, String test) {
        Result result = null;
        for (String line : (Iterable<String>) lines(output).filter(text -> text.startsWith("{"))::iterator) {
            Json message = Json.parse(line);
            if (message.text("type").equals("progress")) {
                Build.print("zoobreak: " + test + ": " + message.text("text"));
            } else if (message.text("type").equals("result")) {
                result = new Result(message);
            }
        }
        return Optional.ofNullable(result);
    }

    private static Stream<String> lines(InputStream stream) { return new BufferedReader(new InputStreamReader(stream, UTF_8)).lines(); }

    /** A read from a pipe cannot be interrupted, so the test's thread waits for another. A timeout then ends the hunt. */
    private static <T> Future<T> inBackground(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        Thread thread = new Thread(task, "zoobreak");
        thread.setDaemon(true);
        thread.start();
        return task;
    }
}
