package bookkeepertest;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.apache.bookkeeper.common.component.ComponentStarter;
import org.apache.bookkeeper.conf.ServerConfiguration;
import org.apache.bookkeeper.proto.BookieServer;
import org.apache.bookkeeper.server.EmbeddedServer;
import org.apache.bookkeeper.server.conf.BookieConfiguration;

/** Starts a bookie as BookKeeper's own Main does, but exits if the start fails. Main then waits for ever; see README.md. */
final class Bookie {
    private Bookie() {}

    /** Takes "--conf FILE". */
    public static void main(String[] arguments) throws Exception {
        ServerConfiguration settings = new ServerConfiguration();
        settings.loadConf(Path.of(arguments[1]).toUri().toURL());
        settings.validate();
        EmbeddedServer services = EmbeddedServer.builder(new BookieConfiguration(settings)).build();
        CompletableFuture<Void> end = ComponentStarter.startComponent(services.getLifecycleComponentStack());
        BookieServer bookie = services.getBookieService().getServer();
        if (bookie.isRunning()) {
            end.get();
        }
        System.exit(bookie.getExitCode());
    }
}
