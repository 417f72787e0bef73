package com.jitrace.app.start;

import java.nio.file.Path;

/**
 * The installation's settings for the module {@code tenant-demo}.
 *
 * @param enabled whether the demo data are created
 * @param file lists the demo's sign-ins and items
 * @param shown whether {@code /demo} serves the file to clients on this machine; false for a public address, because a local proxy need not say
 * that it asks for others
 * @param parts whether suppliers, parts and the distillery belong to the demo
 * @param packs whether a brand with the packs' examples belongs to it
 */
public record DemoSettings(boolean enabled, Path file, boolean shown, boolean parts, boolean packs) {}
