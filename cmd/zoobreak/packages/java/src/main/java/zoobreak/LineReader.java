package zoobreak;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.RandomAccess;

/** Reads lines of {@link Words}. A line may have five words for each node of a list, so a word becomes a string only when it is used. */
final class LineReader {
    private final InputStream in;
    private byte[] buffer = new byte[1 << 16];
    /** The bytes from start to end have been read, and are in no returned line. */
    private int start;
    private int end;

    LineReader(InputStream in) {
        this.in = in;
    }

    /** Returns the encoded words of the next line, or null at the end. */
    List<String> next() throws IOException {
        int length = 0;
        do {
            length = indexOfNewline(start + length) - start;
            if (start + length < end) {
                return take(length);
            }
        } while (fill());
        return length == 0 ? null : take(length);
    }

    private List<String> take(int length) {
        byte[] line = Arrays.copyOfRange(buffer, start, start + length);
        start = Math.min(start + length + 1, end);
        return new Line(line);
    }

    /** Returns end if there is none. */
    private int indexOfNewline(int from) {
        int at = from;
        while (at < end && buffer[at] != '\n') {
            at++;
        }
        return at;
    }

    /** Returns false at the end of the input. */
    private boolean fill() throws IOException {
        if (start > 0) {
            System.arraycopy(buffer, start, buffer, 0, end - start);
            end -= start;
            start = 0;
        }
        if (end == buffer.length) {
            buffer = Arrays.copyOf(buffer, 2 * end);
        }
        int count = in.read(buffer, end, buffer.length - end);
        end += Math.max(count, 0);
        return count >= 0;
    }

    private static final class Line extends AbstractList<String> implements RandomAccess {
        private final byte[] bytes;
        /** Has the index after each word. */
        private int[] ends = new int[8];
        private int size;

        Line(byte[] bytes) {
            this.bytes = bytes;
            for (int at = 0; at < bytes.length; at++) {
                if (bytes[at] == ' ') {
                    endWord(at);
                }
            }
            if (size == 0 || bytes[bytes.length - 1] != ' ') {
                endWord(bytes.length);
            }
        }

        private void endWord(int at) {
            if (size == ends.length) {
                ends = Arrays.copyOf(ends, 4 * size);
            }
            ends[size++] = at;
        }

        @Override
        public String get(int index) {
            if (index >= size) {
                throw new IndexOutOfBoundsException("zoobreak has sent a line of only " + size + " words");
            }
            int from = index == 0 ? 0 : ends[index - 1] + 1;
            return new String(bytes, from, ends[index] - from, ISO_8859_1);
        }

        @Override
        public int size() { return size; }
    }
}
