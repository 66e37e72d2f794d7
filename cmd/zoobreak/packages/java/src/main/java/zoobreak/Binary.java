package zoobreak;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;

/** The command zoobreak: the one that the option binary names, else the one in this library's jar, else the one on PATH. */
final class Binary {
    private Binary() {}

    static synchronized String find(Options options) throws IOException {
        URL bundled = Binary.class.getResource("/META-INF/zoobreak/zoobreak");
        if (options.get("binary").isPresent() || bundled == null) {
            return options.get("binary").orElse("zoobreak");
        }
        return unpack(bundled.openConnection()).toString();
    }

    static boolean hasSimulator(String os, String arch) { return os.equals("Linux") && arch.matches("amd64|x86_64"); }

    /** Returns why a test is skipped on a host. In a pipeline that is an error, so that none is green without having run. */
    static Optional<String> whyNoSimulator(String os, String arch, Map<String, String> environment) {
        if (hasSimulator(os, arch)) {
            return Optional.empty();
        }
        String why = "the simulator needs Linux on amd64, and this is " + os + " on " + arch
            + "; -Dzoobreak.real replays saved plans on ordinary processes";
        if (!environment.getOrDefault("CI", "").isEmpty()) {
            throw new IllegalStateException(why + "; the test is not skipped, because CI is set");
        }
        return Optional.of(why);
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
