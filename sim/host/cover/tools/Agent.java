package zoobreak.cover;

import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.instrument.Instrumentation;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Paths;
import org.jacoco.agent.rt.RT;
import org.jacoco.agent.rt.internal.PreMain;

/** Starts JaCoCo in a simulated JVM, and saves its data often, because the JVM may be killed. */
public final class Agent extends Thread {
    private static final String DATA = "/tmp/.zoobreak-cover";
    private static final String NAME = DATA + "/" + System.nanoTime();
    private static final long PERIOD_MILLIS = 997;
    private static final long PERIOD_IN_SHUTDOWN_MILLIS = 50;

    private final long period;

    private Agent(long period) {
        super("zoobreak-cover");
        this.period = period;
        setDaemon(true);
    }

    public static void premain(String ignored, Instrumentation instrumentation) throws Exception {
        String includes = new String(Files.readAllBytes(Paths.get("/opt/zoobreak-cover/includes")), StandardCharsets.UTF_8);
        new File(DATA).mkdirs();
        PreMain.premain("output=none,sessionid=zoobreak,excludes=zoobreak.*,classdumpdir=" + DATA + ",includes=" + includes, instrumentation);
        new Agent(PERIOD_MILLIS).start();
        Runtime.getRuntime().addShutdownHook(new Thread("zoobreak-cover") {
            @Override
            public void run() {
                save();
                new Agent(PERIOD_IN_SHUTDOWN_MILLIS).start(); // the program's own hooks may go on
            }
        });
    }

    @Override
    public void run() {
        while (true) {
            try {
                sleep(period);
            } catch (InterruptedException e) {
                // A program that interrupts all threads does not mean this one.
            }
            save();
        }
    }

    /** A kill leaves either the old file or the new one. */
    private static synchronized void save() {
        File fresh = new File(NAME + ".new");
        try (OutputStream out = new FileOutputStream(fresh)) {
            out.write(RT.getAgent().getExecutionData(false));
            fresh.renameTo(new File(NAME + ".exec"));
        } catch (IOException e) {
            // The next save has the same data.
        }
    }
}
