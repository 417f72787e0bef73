package com.jitrace.spi;

/**
 * The version of this interface. A pack states in its manifest the version for which it was built; the platform takes {@link #OLDEST} to
 * {@link #CURRENT}, and refuses any other before it loads a class. The number increases whenever a pack can use something new.
 */
public final class SpiVersion {
    public static final int CURRENT = 3;

    /** The first version whose packs still run. */
    public static final int OLDEST = 1;

    /** Manifest attribute with the pack's id. */
    public static final String MANIFEST_PACK_ID = "JiTrace-Pack-Id";

    /** Manifest attribute with the {@link #CURRENT} for which the pack was built. */
    public static final String MANIFEST_SPI_VERSION = "JiTrace-Spi-Version";

    private SpiVersion() {}
}
