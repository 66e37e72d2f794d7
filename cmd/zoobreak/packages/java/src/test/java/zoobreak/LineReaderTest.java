package zoobreak;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LineReaderTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 7, 1 << 16, Integer.MAX_VALUE})
    void linesOfAnyLengthArriveInAnyPieces(int piece) throws IOException {
        List<String> many = Collections.nCopies(30_000, "/a%20b");
        String text = "check it\n" + String.join(" ", many) + "\n=\n= last";
        LineReader reader = new LineReader(new ByteArrayInputStream(text.getBytes(UTF_8)) {
            @Override
            public synchronized int read(byte[] into, int at, int length) { return super.read(into, at, Math.min(length, piece)); }
        });
        List<String> first = reader.next();
        assertEquals(many, reader.next());
        assertEquals(Collections.singletonList("="), reader.next());
        assertEquals(Arrays.asList("=", "last"), reader.next());
        assertNull(reader.next());
        assertEquals(Arrays.asList("check", "it"), first);
    }
}
