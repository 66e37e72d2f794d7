package zoobreak;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A JSON value. What is absent reads as empty, as zoobreak leaves out what is empty. */
final class Json {
    private static final Json ABSENT = new Json();

    private final Map<String, Json> fields = new TreeMap<>();
    private final List<Json> elements = new ArrayList<>();
    private String scalar = "";

    static Json parse(String text) { return new Parser(text).value(); }

    /** Takes names and their texts, in turn. */
    static Json object(String... pairs) {
        Json object = new Json();
        for (int i = 0; i < pairs.length; i += 2) {
            object.fields.computeIfAbsent(pairs[i], name -> new Json()).scalar = pairs[i + 1];
        }
        return object;
    }

    String text(String field) { return fields.getOrDefault(field, ABSENT).scalar; }

    List<Json> list(String field) { return fields.getOrDefault(field, ABSENT).elements; }

    @Override
    public String toString() { return scalar; }

    /** Reads what zoobreak has written, so it does not look for mistakes. */
    private static final class Parser {
        private final String text;
        private int at;

        Parser(String text) { this.text = text; }

        Json value() {
            Json value = new Json();
            if (skip('{')) {
                while (!skip('}')) {
                    value.fields.put(value().scalar, value());
                }
            } else if (skip('[')) {
                while (!skip(']')) {
                    value.elements.add(value());
                }
            } else {
                value.scalar = skip('"') ? string() : literal();
            }
            return value;
        }

        /** Skips separators, and then the given character if it is next. */
        private boolean skip(char expected) {
            while (" \t,:".indexOf(text.charAt(at)) >= 0) {
                at++;
            }
            boolean found = text.charAt(at) == expected;
            at += found ? 1 : 0;
            return found;
        }

        private String literal() {
            int start = at++;
            while (" \t,]}".indexOf(text.charAt(at)) < 0) {
                at++;
            }
            return text.substring(start, at);
        }

        private String string() {
            StringBuilder string = new StringBuilder();
            for (char c = text.charAt(at++); c != '"'; c = text.charAt(at++)) {
                string.append(c == '\\' ? escaped() : c);
            }
            return string.toString();
        }

        private char escaped() {
            char c = text.charAt(at++);
            if (c == 'u') {
                at += 4;
                return (char) Integer.parseInt(text.substring(at - 4, at), 16);
            }
            int control = "bfnrt".indexOf(c);
            return control < 0 ? c : "\b\f\n\r\t".charAt(control);
        }
    }
}
