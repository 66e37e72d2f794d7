/** Reads a flag outside its monitor, and so can lose a notification. With an argument it reads the flag again. */
public class Gate {
    volatile boolean open;

    synchronized void open() {
        open = true;
        notifyAll();
    }

    void pass(boolean careful) throws InterruptedException {
        if (!open) {
            synchronized (this) {
                if (!careful || !open) {
                    wait(9000);
                }
            }
        }
    }

    public static void main(String[] args) throws Exception {
        System.out.println("zoobreak: reachable start");
        for (int round = 0; round < 8; round++) {
            Thread.sleep(500);
            Gate gate = new Gate();
            new Thread(() -> {
                java.util.concurrent.locks.LockSupport.parkNanos(5_000_000);
                gate.open();
                System.gc();
            }, "the opener of the gate").start();
            long start = System.nanoTime();
            gate.pass(args.length > 0);
            if (System.nanoTime() - start > 8e9) {
                System.out.println("zoobreak: fail lost the race");
            }
        }
    }
}
