package com.jitrace.app.start.demo;

import java.nio.file.Path;

/**
 * Where the demo's file is, and whether it is served.
 *
 * @param shown whether {@code /demo} serves it to clients on this machine; false for a public address, because a local proxy need not say that it
 * asks for others
 * @param parts whether suppliers, parts and the distillery belong to the demo
 * @param packs whether a brand with the packs' examples does
 */
public record DemoFileLocation(Path file, boolean shown, boolean parts, boolean packs) {}
