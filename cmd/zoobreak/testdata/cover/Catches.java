/** It ends without its shutdown hooks, as a killed JVM does. */
public class Catches {
    public static void main(String[] arguments) throws Exception {
        try { Integer.parseInt("1"); } catch (IllegalStateException | NumberFormatException never) { }
        try (java.io.Reader reader = new java.io.StringReader("")) {
            Integer.parseInt("x");
        } catch (NumberFormatException e) {
            if (arguments.length > 0) {
                return;
            }
        } catch (Throwable never) {
            throw never;
        } finally {
            System.out.println("zoobreak: always runs true");
        }
        Thread.sleep(2000);
        Runtime.getRuntime().halt(0);
    }
}
