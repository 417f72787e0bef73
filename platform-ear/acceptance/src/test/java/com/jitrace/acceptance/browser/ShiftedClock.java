package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.Site;
import com.microsoft.playwright.Browser;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Lets a server and its clients live at another time. The product has no setting for that, so the two places that take the system's clock are
 * rewritten in a copy of it.
 */
record ShiftedClock(Duration offset) {
    private static final List<String> CLOCK_SOURCES =
            List.of("com/jitrace/app/start/InfrastructureProducers.class", "com/jitrace/chain/wiring/ChainNode.class");
    private static final String CLOCK = "java/time/Clock";

    /** Shifts by whole minutes, which are whole steps of an authenticator app. */
    static ShiftedClock startingAt(Instant moment) {
        return new ShiftedClock(Duration.between(Instant.now(), moment).truncatedTo(ChronoUnit.MINUTES));
    }

    Phone phone(Site site, Browser browser) {
        Phone phone = new Phone(site, browser, "en").withoutLooking();
        phone.page().clock().setSystemTime(Instant.now().plus(offset).toEpochMilli());
        return phone;
    }

    /** The code of the next step, which is accepted too and lasts longest. */
    String authenticatorCode(String secret) throws GeneralSecurityException {
        return AuthenticatorApp.code(secret, Math.toIntExact(2 * offset.toMinutes() + 1));
    }

    /**
     * A copy of the unpacked application that has this clock; the caller deletes it. It lies beside the original and links to its libraries, so that
     * both share the unpacked server and its class archive.
     */
    Path copyOf(Path application) throws IOException {
        Path copy = application.resolveSibling("shifted-" + UUID.randomUUID());
        List<URL> classPath = new ArrayList<>(
                List.of(application.resolve("WEB-INF/classes").toUri().toURL()));
        try (Stream<Path> files = Files.walk(application)) {
            for (Path file : files.toList()) {
                Path target = copy.resolve(application.relativize(file));
                if (file.toString().endsWith(".jar")) {
                    Files.createSymbolicLink(target, file);
                    classPath.add(file.toUri().toURL());
                } else {
                    Files.copy(file, target);
                }
            }
        }
        try (URLClassLoader classes = new URLClassLoader(classPath.toArray(URL[]::new), null)) {
            for (String name : CLOCK_SOURCES) {
                Path file = copy.resolve("WEB-INF/classes").resolve(name);
                Files.createDirectories(file.getParent());
                Files.write(
                        file,
                        shifted(new ClassReader(Objects.requireNonNull(classes.getResourceAsStream(name), name))));
            }
        }
        return copy;
    }

    private byte[] shifted(ClassReader original) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        OffsetAdder adder = new OffsetAdder(writer, offset);
        original.accept(adder, 0);
        assertThat(adder.calls)
                .as("calls of Clock.systemUTC() in " + original.getClassName())
                .isPositive();
        return writer.toByteArray();
    }

    /** Turns {@code Clock.systemUTC()} into {@code Clock.offset(Clock.systemUTC(), offset)}. */
    private static final class OffsetAdder extends ClassVisitor {
        private final Duration offset;
        private int calls;

        OffsetAdder(ClassVisitor next, Duration offset) {
            super(Opcodes.ASM9, next);
            this.offset = offset;
        }

        @Override
        public MethodVisitor visitMethod(int access, String method, String type, String signature, String[] thrown) {
            return new MethodVisitor(Opcodes.ASM9, super.visitMethod(access, method, type, signature, thrown)) {
                @Override
                public void visitMethodInsn(
                        int opcode, String owner, String name, String descriptor, boolean isInterface) {
                    super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
                    if (owner.equals(CLOCK) && name.equals("systemUTC")) {
                        calls++;
                        super.visitLdcInsn(offset.toMillis());
                        super.visitMethodInsn(
                                opcode, "java/time/Duration", "ofMillis", "(J)Ljava/time/Duration;", false);
                        super.visitMethodInsn(
                                opcode,
                                CLOCK,
                                "offset",
                                "(Ljava/time/Clock;Ljava/time/Duration;)Ljava/time/Clock;",
                                false);
                    }
                }
            };
        }
    }
}
