package zoobreak;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The words of zoobreak's line protocols: bytes, with %XX for each that is not printable ASCII, and % for none. */
final class Words {
    private Words() {}

    static String encode(String text) {
        StringBuilder word = new StringBuilder();
        for (byte b : text.getBytes(UTF_8)) {
            if (b >= '!' && b <= '~' && b != '%') {
                word.append((char) b);
            } else {
                word.append('%').append(Character.forDigit(b >> 4 & 15, 16)).append(Character.forDigit(b & 15, 16));
            }
        }
        return text.isEmpty() ? "%" : word.toString();
    }

    /** Paths stay readable, so that zoobreak can replace them with those that the program sees. */
    static String encodePairs(Map<String, String> pairs) {
        return pairs.entrySet().stream().map(pair -> encode(pair.getKey()) + " " + encode(pair.getValue())).collect(Collectors.joining(" "));
    }

    static Map<String, String> pairs(String line) {
        Map<String, String> pairs = new TreeMap<>();
        String[] words = line.split(" ");
        for (int i = 0; i + 1 < words.length; i += 2) {
            pairs.put(text(words[i]), text(words[i + 1]));
        }
        return pairs;
    }

    static byte[] bytes(String word) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(word.length());
        for (int i = word.equals("%") ? 1 : 0; i < word.length(); i += word.charAt(i) == '%' ? 3 : 1) {
            bytes.write(word.charAt(i) == '%' ? Integer.parseInt(word.substring(i + 1, i + 3), 16) : word.charAt(i));
        }
        return bytes.toByteArray();
    }

    static String text(String word) { return isPlain(word) ? word : new String(bytes(word), UTF_8); }

    private static boolean isPlain(String word) {
        for (int i = 0; i < word.length(); i++) {
            if (word.charAt(i) == '%' || word.charAt(i) > '~') {
                return false;
            }
        }
        return true;
    }
}
