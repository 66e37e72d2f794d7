package zoobreak.cover;

import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import org.jacoco.agent.rt.internal.asm.ClassReader;
import org.jacoco.agent.rt.internal.asm.Opcodes;
import org.jacoco.agent.rt.internal.core.data.ExecutionData;
import org.jacoco.agent.rt.internal.core.data.ExecutionDataReader;
import org.jacoco.agent.rt.internal.core.data.ExecutionDataStore;
import org.jacoco.agent.rt.internal.core.data.ExecutionDataWriter;
import org.jacoco.agent.rt.internal.core.internal.data.CRC64;
import org.jacoco.agent.rt.internal.core.internal.flow.ClassProbesAdapter;
import org.jacoco.agent.rt.internal.core.internal.flow.ClassProbesVisitor;
import org.jacoco.agent.rt.internal.core.internal.flow.MethodProbesVisitor;
import org.jacoco.agent.rt.internal.core.internal.instr.InstrSupport;

/** Merges what Agent has saved into one data file of JaCoCo, and prints each exception handler as JSON. */
public final class Handlers extends ClassProbesVisitor {
    private final String className;
    private final ExecutionData data;
    private String source = "";

    private Handlers(String className, ExecutionData data) {
        this.className = className;
        this.data = data;
    }

    /** Takes the folder with the saved files, and the file to write. */
    public static void main(String[] arguments) throws IOException {
        ExecutionDataStore store = merge(Paths.get(arguments[0]));
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(Paths.get(arguments[1])))) {
            store.accept(new ExecutionDataWriter(out));
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(Paths.get(arguments[0]), "*.class")) {
            for (Path file : files) {
                byte[] bytes = Files.readAllBytes(file);
                ClassReader reader = InstrSupport.classReaderFor(bytes);
                if ((reader.getAccess() & Opcodes.ACC_SYNTHETIC) == 0) {
                    reader.accept(new ClassProbesAdapter(new Handlers(reader.getClassName(), store.get(CRC64.classId(bytes))), false), 0);
                }
            }
        }
    }

    private static ExecutionDataStore merge(Path folder) throws IOException {
        ExecutionDataStore store = new ExecutionDataStore();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.exec")) {
            for (Path file : files) {
                ExecutionDataReader reader = new ExecutionDataReader(new ByteArrayInputStream(Files.readAllBytes(file)));
                reader.setSessionInfoVisitor(session -> { });
                reader.setExecutionDataVisitor(store);
                reader.read();
            }
        }
        return store;
    }

    @Override
    public void visitSource(String file, String debug) {
        source = file == null ? "" : file;
    }

    @Override
    public MethodProbesVisitor visitMethod(int access, String method, String descriptor, String signature, String[] exceptions) {
        return new Probes(data) {
            @Override
            void report(Handler handler, boolean methodRan) {
                System.out.printf("{\"class\":%s,\"source\":%s,\"method\":%s,\"caught\":%s,\"line\":%s,\"entered\":%b,\"method_ran\":%b}%n",
                    quote(className), quote(source), quote(method), quote(String.join(" | ", handler.types)),
                    handler.line, handler.entered, methodRan);
            }
        };
    }

    @Override
    public void visitTotalProbeCount(int count) { }

    private static String quote(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        for (char c : text.toCharArray()) {
            quoted.append(c < ' ' || c > '~' || c == '"' || c == '\\' ? String.format("\\u%04x", (int) c) : String.valueOf(c));
        }
        return quoted.append('"').toString();
    }
}
