package com.jitrace.launcher.settings;

/**
 * Where the parts of the program lie below its root folder, unless a setting names another place.
 *
 * @param application the exploded application
 * @param chainJar the program of further validators
 * @param packs the folder of the shipped packs
 */
public record ProgramFileLocations(String application, String chainJar, String packs) {
    /** The built checkout. */
    public static final ProgramFileLocations CHECKOUT = new ProgramFileLocations(
            "platform-ear/micro/target/jitrace",
            "chain-ejb/target/chain.jar",
            "customization-plugins/shipped-packs/target/packs");

    /** The unpacked archive. */
    public static final ProgramFileLocations ARCHIVE = new ProgramFileLocations("app", "chain.jar", "packs");
}
