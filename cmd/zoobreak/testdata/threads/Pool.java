package example.zookeeper.util;

/** Each worker publishes a flag before its value. That shows only if all of them are late. No virtual time passes otherwise. */
public class Pool {
    static volatile boolean ready;
    static volatile int value;

    public static void main(String[] args) {
        for (int i = 0; i < 6; i++) {
            new Thread(() -> {
                if (args.length > 0) value = 1;
                ready = true;
                value = 1;
            }).start();
        }
        new Thread(() -> {
            if (ready && value == 0) throw new AssertionError("ready without a value");
        }).start();
    }
}
