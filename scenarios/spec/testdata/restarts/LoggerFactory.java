package org.slf4j;

/** Stands for a library whose class a boot loads. */
public final class LoggerFactory {
    public static final long INITIALIZED = System.currentTimeMillis();
    public static final long ID = new java.util.Random().nextLong();
}
