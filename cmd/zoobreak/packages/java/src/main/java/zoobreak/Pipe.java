package zoobreak;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;

/** The checker's connection to zoobreak, which carries lines of {@link Words}. */
final class Pipe {
    private final LineReader in;
    private final OutputStream out;
    private final StringBuilder unreported = new StringBuilder();

    Pipe(InputStream in, OutputStream out) {
        this.in = new LineReader(in);
        this.out = out;
    }

    /** Takes the number of a node that was read without a request. zoobreak learns of it before the next line. */
    synchronized void noteRead(int number) { unreported.append(' ').append(number); }

    synchronized void send(List<String> words) throws IOException {
        StringJoiner line = new StringJoiner(" ", "", "\n");
        words.forEach(word -> line.add(Words.encode(word)));
        if (unreported.length() == 0) {
            write(line.toString());
            return;
        }
        write("read" + unreported + "\n" + line); // at once, which saves two switches between the processes
        unreported.setLength(0);
        receive();
    }

    private void write(String line) throws IOException {
        out.write(line.getBytes(ISO_8859_1));
        out.flush();
    }

    /** Returns the encoded words of the next line, or null at the end. */
    List<String> receive() throws IOException { return in.next(); }

    /** A property may read the tree from several threads, as a parallel stream does. */
    synchronized List<String> request(String... words) {
        try {
            send(Arrays.asList(words));
            List<String> answer = receive();
            if (answer == null) {
                throw new IOException("zoobreak has ended");
            }
            if (answer.get(0).equals("!")) {
                throw new IllegalArgumentException(Words.text(answer.get(1)));
            }
            return answer.subList(1, answer.size());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
