package com.jitrace.launcher.server;

import java.lang.reflect.Field;
import java.util.List;
import java.util.stream.Stream;

/**
 * The main class of the server's process; {@link UnpackedPayara} adds it to the boot jar, so it uses only the JDK.
 *
 * <p>When Payara scans an application, it follows each type that a class names, and the types that those name, through all libraries. That takes
 * a fifth of a start and finds nothing. There is no setting for it, so this class extends Payara's list of packages that it does not follow.
 */
public final class ServerMain {
    private static final String PAYARA = "fish.payara.micro.impl.PayaraMicroImpl";
    private static final String SCANNER = "com.sun.enterprise.v3.server.ClassloaderResourceLocatorAdapter";

    /** The scan needs {@code jakarta/}, to know servlets, resources and components by their supertypes. */
    private static final List<String> NOT_FOLLOWED =
            List.of("com/", "fish/", "gg/", "io/", "jdk/", "net/", "org/", "uk/");

    private ServerMain() {}

    public static void main(String[] arguments) throws ReflectiveOperationException {
        Field packages = Class.forName(SCANNER).getDeclaredField("BLACKLIST");
        packages.setAccessible(true);
        packages.set(
                null,
                Stream.concat(Stream.of((String[]) packages.get(null)), NOT_FOLLOWED.stream())
                        .toArray(String[]::new));
        Class.forName(PAYARA).getMethod("main", String[].class).invoke(null, (Object) arguments);
    }
}
