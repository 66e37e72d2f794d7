package zoobreak;

import java.io.DataInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.net.URLConnection;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/** The command zoobreak: the one that the option binary names, else this host's in the library's jar, else the one on PATH. */
final class Binary {
    private static final String AMD64 = "amd64|x86_64";
    private static final String ARM64 = "aarch64|arm64";
    private static final int ELF = 0x464c457f;
    private static final int MACH_O = 0xfeedfacf;
    private static final int ELF_MACHINE_AT = 18;
    private static final int ELF_AMD64 = 62;
    private static final int ELF_ARM64 = 183;

    private Binary() {}

    static synchronized String find(Options options) throws IOException {
        if (options.get("binary").isPresent() || bundled("zoobreak") == null) {
            return options.get("binary").orElse("zoobreak");
        }
        String os = System.getProperty("os.name");
        String arch = System.getProperty("os.arch");
        // A release has the commands of both architectures. A jar that a Mac has built has its own, and that for its containers.
        for (URL command : Arrays.asList(bundled("zoobreak"), bundled("zoobreak-other"))) {
            if (command != null && runsOn(os, arch, headerOf(command))) {
                return unpack(command.openConnection()).toString();
            }
        }
        throw new IOException("zoobreak's jar has no command for " + os + " on " + arch
            + "; run mvn install in a clone on this host, or name a command with -Dzoobreak.binary");
    }

    private static URL bundled(String name) { return Binary.class.getResource("/META-INF/zoobreak/" + name); }

    private static ByteBuffer headerOf(URL file) throws IOException {
        byte[] header = new byte[ELF_MACHINE_AT + 2];
        try (DataInputStream content = new DataInputStream(file.openStream())) {
            content.readFully(header);
        }
        return ByteBuffer.wrap(header).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Reports whether a host can run the program that begins with a header. */
    static boolean runsOn(String os, String arch, ByteBuffer header) {
        if (header.getInt(0) != ELF) {
            return header.getInt(0) != MACH_O || !os.equals("Linux");
        }
        int machine = header.getShort(ELF_MACHINE_AT);
        return os.equals("Linux") && (machine == ELF_AMD64) == arch.matches(AMD64) && (machine == ELF_ARM64) == arch.matches(ARM64);
    }

    static boolean hasSimulator(String os, String arch) { return os.equals("Linux") && (arch.matches(AMD64) || arch.matches(ARM64)); }

    /** Returns why a test is skipped on a host. In a pipeline that is an error, so that none is green without having run. */
    static Optional<String> whyNoSimulator(String os, String arch, Map<String, String> environment) {
        if (hasSimulator(os, arch)) {
            return Optional.empty();
        }
        String why = "the simulator needs Linux on amd64 or arm64, and this is " + os + " on " + arch
            + "; -Dzoobreak.real replays saved plans on ordinary processes";
        if (!environment.getOrDefault("CI", "").isEmpty()) {
            throw new IllegalStateException(why + "; the test is not skipped, because CI is set");
        }
        return Optional.of(os.startsWith("Mac") ? why + ". To run it in a Linux container (not tried on a Mac): " + inContainer() : why);
    }

    /** Returns the command that runs this build with the same release of Java. It takes this library from the local repository. */
    private static String inContainer() {
        String java = System.getProperty("java.specification.version").replaceFirst("^1\\.", "");
        String build = Gradle.runsThis() ? "gradle:jdk" + java + " gradle test" : "maven:3-eclipse-temurin-" + java + " mvn test";
        return "docker run --rm -v \"$PWD:$PWD\" -w \"$PWD\" -v \"$HOME/.m2:/root/.m2\" " + build;
    }

    private static Path unpack(URLConnection bundled) throws IOException {
        long version = bundled instanceof JarURLConnection ? ((JarURLConnection) bundled).getJarEntry().getCrc() : bundled.getLastModified();
        Path binary = cache().resolve(Long.toHexString(version) + "-" + bundled.getContentLengthLong()).resolve("zoobreak");
        if (!Files.exists(binary)) {
            Path partial = Files.createTempFile(Files.createDirectories(binary.getParent()), "partial", null);
            try (InputStream content = bundled.getInputStream()) {
                Files.copy(content, partial, StandardCopyOption.REPLACE_EXISTING);
                Files.setPosixFilePermissions(partial, PosixFilePermissions.fromString("rwxr-xr-x"));
                Files.move(partial, binary, StandardCopyOption.ATOMIC_MOVE); // other JVMs of the build may do the same
            } finally {
                Files.deleteIfExists(partial);
            }
        }
        return binary;
    }

    /** A user in a container may have no home. A shared temporary directory would let others replace the command. */
    private static Path cache() {
        File cache = new File(System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache"), "zoobreak/bin");
        boolean exists = cache.isAbsolute() && (cache.mkdirs() || cache.isDirectory());
        return exists && cache.canWrite() ? cache.toPath() : Paths.get("zoobreak-out", ".bin").toAbsolutePath();
    }
}
