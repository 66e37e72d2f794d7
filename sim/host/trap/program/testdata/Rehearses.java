package zoobreak;

import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/** Runs the rehearsal, and prints the system properties that it makes the JDK read. */
final class Rehearses {
    private Rehearses() {}

    public static void main(String[] arguments) throws Exception {
        List<String> read = new ArrayList<>();
        Properties recording = new Properties() {
            @Override
            public String getProperty(String name) {
                read.add(name);
                return super.getProperty(name);
            }
        };
        recording.putAll(System.getProperties());
        Rehearsal.class.getMethod("hashCode").invoke(recording); // the library has used reflection by then
        Concatenations.prepare(); // as it does just before
        new ThreadLocal<String>().set(""); // and as the JDK has, to load classes from jars
        System.setProperties(recording);
        Rehearsal.runIfAsked();
        System.getProperty("end.of.rehearsal");
        System.err.print(String.join("\n", read));
    }
}
