package bookkeepertest;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** What BookKeeper has told the clients. They keep it in a shared directory, which no fault reaches. */
record Notes(Path file) {
    /** The ids of all ledgers, oldest first. */
    static final Notes LEDGERS = named("ledgers");

    /** The entries of a ledger that were acknowledged to the writer. */
    static Notes acknowledged(long ledger) {
        return named(ledger + ".acknowledged");
    }

    /** One line for each successful recovery of a ledger. */
    static Notes recoveries(long ledger) {
        return named(ledger + ".recoveries");
    }

    /** One line for each read of a whole ledger. */
    static Notes reads(long ledger) {
        return named(ledger + ".reads");
    }

    private static Notes named(String name) {
        return new Notes(Path.of("/notes", name));
    }

    void add(String line) throws IOException {
        Files.write(file, List.of(line), CREATE, APPEND);
    }

    List<String> lines() throws IOException {
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }
}
