package example;

public class Asserts {
    public static void main(String[] args) {
        new Thread(() -> {
            throw new AssertionError("overbooked");
        }).start();
    }
}
