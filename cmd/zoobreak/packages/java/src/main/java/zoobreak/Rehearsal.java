package zoobreak;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe.SinkChannel;
import java.nio.channels.Pipe.SourceChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * Calls the JDK as a network client does, so that the JVM compiles those methods once, before the snapshot. zoobreak lowers the
 * thresholds of their classes, and then sets {@link #IN_MEMORY}. A test must not be able to tell, and may still set any property or
 * provider that the JDK reads once. So it uses no class of the program, no channel, no random number and no locale.
 */
final class Rehearsal {
    private static final String IN_MEMORY = "zoobreak.internal.rehearseInMemory";
    /** Plans of engine 12 also rehearse a selector, and their digests depend on that. */
    private static final String WITH_SELECTOR = "zoobreak.internal.rehearse";
    /** Both are just above those thresholds. Each restored run replays the system calls of the selections, so there are few. */
    private static final int SELECTIONS = 40;
    private static final int REQUESTS = 520;

    private final ByteBuffer socketBuffer = ByteBuffer.allocateDirect(256);
    private final ThreadLocal<String> context = new ThreadLocal<>();
    private final AtomicLong sent = new AtomicLong();
    private final AtomicLong lastSent = new AtomicLong();

    private Rehearsal() {}

    static void runIfAsked() throws IOException, InterruptedException {
        if (System.clearProperty(WITH_SELECTOR) != null) {
            run(true);
        } else if (System.clearProperty(IN_MEMORY) != null) {
            run(false);
        }
    }

    /** Returns the last path, as it has come through all steps. */
    static String run(boolean withSelector) throws IOException, InterruptedException {
        loadSubclasses();
        if (withSelector) {
            select();
        }
        Rehearsal rehearsal = new Rehearsal();
        String path = "";
        for (int i = 0; i < REQUESTS; i++) {
            path = decode(rehearsal.transmit(encode(rehearsal.queue(pathOf(i)))));
            index(path);
            await();
        }
        return path;
    }

    /** Compiled code assumes that a class has only the subclasses that are loaded, and is dropped when the program loads another. */
    private static void loadSubclasses() {
        new ReentrantReadWriteLock().readLock();
        new ByteArrayOutputStream() { }.reset();
    }

    private static void select() throws IOException {
        java.nio.channels.Pipe pipe = java.nio.channels.Pipe.open();
        try (Selector selector = Selector.open(); SourceChannel in = pipe.source(); SinkChannel out = pipe.sink()) {
            SelectionKey key = in.configureBlocking(false).register(selector, 0);
            out.configureBlocking(false);
            for (int i = 0; i < SELECTIONS; i++) {
                out.write(ByteBuffer.allocate(Long.BYTES));
                key.interestOps(key.interestOps() | SelectionKey.OP_READ);
                selector.wakeup().select(1);
                readSelected(selector);
                key.interestOps(0);
            }
        }
    }

    private static void readSelected(Selector selector) throws IOException {
        for (SelectionKey key : selector.selectedKeys()) {
            if (key.isReadable() && !key.isWritable() && !key.isConnectable()) {
                ((SourceChannel) key.channel()).read(ByteBuffer.allocate(Long.BYTES));
            }
        }
        selector.selectedKeys().clear();
    }

    private static String pathOf(int number) {
        String path = "/rehearsal/" + Long.toHexString(number) + '-' + number;
        String name = path.substring(path.lastIndexOf('/') + 1);
        int sequence = Integer.parseInt(name.substring(name.indexOf('-') + 1));
        boolean isValid = path.startsWith("/") && !path.endsWith("/") && !name.equalsIgnoreCase(".") && name.compareTo(path) != 0;
        return isValid && sequence == number ? path : "/";
    }

    private String queue(String request) throws InterruptedException {
        LinkedBlockingDeque<String> outgoing = new LinkedBlockingDeque<>();
        Queue<String> pending = new LinkedList<>();
        Queue<String> updates = new ArrayDeque<>();
        BlockingQueue<String> events = new LinkedBlockingQueue<>();
        context.set(request);
        outgoing.add(context.get());
        context.remove();
        while (!outgoing.isEmpty()) {
            pending.add(outgoing.getFirst());
            outgoing.removeFirstOccurrence(request);
        }
        updates.add(pending.remove());
        events.add(updates.poll());
        return events.take();
    }

    private static ByteBuffer encode(String path) throws IOException {
        ByteBuffer text = ByteBuffer.allocate(path.length());
        for (char c : path.toCharArray()) {
            text.put((byte) c);
        }
        text.flip();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeInt(0);
        out.writeLong(path.getBytes(UTF_8).length);
        out.writeBoolean(text.hasRemaining());
        out.write(text.array(), text.position(), text.limit());
        ByteBuffer packet = ByteBuffer.wrap(bytes.toByteArray());
        packet.putInt(packet.capacity()).rewind();
        return packet;
    }

    private ByteBuffer transmit(ByteBuffer packet) {
        sent.getAndIncrement();
        lastSent.set(TimeUnit.MILLISECONDS.convert(System.nanoTime(), TimeUnit.NANOSECONDS));
        socketBuffer.clear().limit(packet.remaining());
        socketBuffer.put(packet).flip();
        ByteBuffer received = ByteBuffer.allocate(socketBuffer.getInt(0));
        received.put(socketBuffer).flip();
        return received;
    }

    private static String decode(ByteBuffer packet) throws IOException {
        byte[] body = new byte[packet.getInt() - Integer.BYTES];
        body[0] = packet.get();
        packet.get(body, 1, body.length - 1);
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(body));
        byte[] text = new byte[(int) in.readLong()];
        if (in.readBoolean()) {
            in.readFully(text);
        }
        return new String(text, UTF_8);
    }

    private static void index(String path) {
        List<String> children = new ArrayList<>();
        children.add(path);
        Collection<String> watched = new HashSet<>();
        Map<String, Integer> versions = new HashMap<>();
        Map<String, Integer> shared = new ConcurrentHashMap<>();
        for (String child : children) {
            watched.add(child);
            versions.putIfAbsent(child, child.length());
        }
        for (String child : watched) {
            if (watched.contains(children.get(0)) && !shared.containsKey(child)) {
                shared.put(child, versions.get(child));
            }
            versions.remove(child);
        }
        watched.clear();
    }

    /** Goes through a wait without letting time pass. */
    private static void await() throws InterruptedException {
        ReentrantLock lock = new ReentrantLock();
        lock.lockInterruptibly();
        try {
            lock.newCondition().awaitNanos(0);
        } finally {
            lock.unlock();
        }
    }
}
