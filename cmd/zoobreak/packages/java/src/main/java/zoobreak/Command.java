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
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One run of the command zoobreak. */
final class Command {
    /** How long a hunt that is stopped may take to save its finding. */
    private static final int STOP_SECONDS = 20;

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
        Future<Optional<Result>> reading = inBackground(() -> read(process.getInputStream(), test));
        Thread atShutdown = new Thread(() -> failureSoFar(lifeline, reading).ifPresent(failure -> failure.print(test)));
        try {
            Runtime.getRuntime().addShutdownHook(atShutdown);
            Future<String> errors = inBackground(() -> lines(process.getErrorStream()).collect(Collectors.joining("\n")));
            Optional<Result> result = reading.get();
            int code = process.waitFor();
            if (!result.isPresent()) {
                throw new IllegalStateException("zoobreak exited with " + code + " and no result: " + errors.get());
            }
            return result.get();
        } catch (InterruptedException timeout) {
            Result failure = failureSoFar(lifeline, reading).orElseThrow(() -> timeout);
            failure.print(test); // a build's channel for output may refuse an interrupted thread
            Thread.currentThread().interrupt();
            return failure;
        } catch (ExecutionException e) {
            throw new IOException("cannot read the output of zoobreak", e.getCause());
        } finally {
            removeHook(atShutdown);
            lifeline.close();
        }
    }

    /** Stops the hunt, and returns its result if it has found something. */
    private static Optional<Result> failureSoFar(OutputStream lifeline, Future<Optional<Result>> reading) {
        try {
            lifeline.close();
            return reading.get(STOP_SECONDS, TimeUnit.SECONDS).filter(Result::isFailure);
        } catch (IOException | ExecutionException | InterruptedException | TimeoutException e) {
            return Optional.empty();
        }
    }

    private static void removeHook(Thread atShutdown) {
        try {
            Runtime.getRuntime().removeShutdownHook(atShutdown);
        } catch (IllegalStateException e) {
            // This JVM is shutting down, so the hook has begun.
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
