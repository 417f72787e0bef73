package com.jitrace.launcher.development;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Applies changes in the source folders to the running application. A changed page or style sheet is used when it is loaded again. A changed class
 * or text needs a restart of the server, while database and chain keep running.
 */
public final class LiveReload {
    private static final int LOOKS_EVERY_MILLIS = 500;
    private static final String PROCESSOR = "platform-ear/run/target/hibernate-processor.jar";
    private static final String END_OF_NAME = "</display-name>";
    /** Makes the server check pages for changes on every request; in production it never does. */
    private static final String PAGES_ARE_READ_AGAIN =
            "<context-param><param-name>jakarta.faces.FACELETS_REFRESH_PERIOD</param-name><param-value>0</param-value></context-param>";

    private final Path pages;
    private final Path war;
    private final List<ModuleSources> modules;
    private final Consumer<String> say;

    private LiveReload(Path pages, Path war, List<ModuleSources> modules, Consumer<String> say) {
        this.pages = pages;
        this.war = war;
        this.modules = modules;
        this.say = say;
    }

    /** Call this before the first start: it switches the application to reading changed pages. */
    public static LiveReload prepare(Path root, Path war, Consumer<String> say) throws IOException {
        Path descriptor = war.resolve("WEB-INF/web.xml");
        String text = Files.readString(descriptor);
        if (!text.contains(PAGES_ARE_READ_AGAIN)) {
            Files.writeString(descriptor, text.replace(END_OF_NAME, END_OF_NAME + PAGES_ARE_READ_AGAIN));
        }
        Path web = root.resolve("tenant-web/web");
        return new LiveReload(
                web.resolve("src/main/webapp"),
                war,
                List.of(
                        new ModuleSources(
                                root.resolve("tenant-web/domain"),
                                library(war, "tenant-domain-"),
                                Optional.of(root.resolve(PROCESSOR))),
                        new ModuleSources(web, war.resolve("WEB-INF/classes"), Optional.empty()),
                        new ModuleSources(
                                root.resolve("tenant-web/demo"), library(war, "tenant-demo-"), Optional.empty())),
                say);
    }

    private static Path library(Path war, String name) throws IOException {
        try (Stream<Path> all = Files.list(war.resolve("WEB-INF/lib"))) {
            return all.filter(file -> file.getFileName().toString().startsWith(name))
                    .findFirst()
                    .orElseThrow(() -> new IOException("no library " + name + " in " + war));
        }
    }

    /**
     * Applies changes until {@code over} returns true.
     *
     * @param running the copy of the application that the server uses
     * @param serverApi the server's jars, for the compiler
     */
    public void watch(Supplier<Path> running, Path serverApi, Runnable startServerAgain, BooleanSupplier over)
            throws IOException, InterruptedException {
        List<Path> folders = new ArrayList<>(List.of(pages));
        modules.forEach(module -> folders.addAll(List.of(module.java(), module.resources())));
        SourceFileWatcher watch = new SourceFileWatcher(folders);
        say.accept("pages, texts and classes of tenant-web are taken over when you save them");
        while (!over.getAsBoolean()) {
            Thread.sleep(LOOKS_EVERY_MILLIS);
            List<Path> changed = watch.changed();
            takePages(changed, running.get());
            if (takeClasses(changed, serverApi)) {
                startServerAgain.run();
            }
        }
    }

    private void takePages(List<Path> changed, Path running) throws IOException {
        for (Path page : changed) {
            if (page.startsWith(pages)) {
                for (Path copy : List.of(war, running)) {
                    Files.copy(
                            page, copy.resolve(pages.relativize(page).toString()), StandardCopyOption.REPLACE_EXISTING);
                }
                say.accept(pages.relativize(page) + " taken over");
            }
        }
    }

    /** Returns whether the server needs a restart. Compiler errors are printed; the next change leads to a new attempt. */
    private boolean takeClasses(List<Path> changed, Path serverApi) throws IOException {
        boolean taken = false;
        for (ModuleSources module : modules) {
            List<Path> sources = changed.stream()
                    .filter(file -> file.startsWith(module.java()))
                    .toList();
            List<Path> resources = changed.stream()
                    .filter(file -> file.startsWith(module.resources()))
                    .toList();
            for (Path resource : resources) {
                module.put(resource, module.resources());
                taken = true;
            }
            if (!sources.isEmpty()) {
                String wrong = module.compile(sources, classPath(serverApi));
                if (wrong.isEmpty()) {
                    taken = true;
                } else {
                    wrong.lines().forEach(say);
                }
            }
        }
        return taken;
    }

    private List<Path> classPath(Path serverApi) throws IOException {
        List<Path> all = new ArrayList<>(List.of(war.resolve("WEB-INF/classes")));
        try (Stream<Path> libraries = Files.list(war.resolve("WEB-INF/lib"))) {
            libraries.forEach(all::add);
        }
        all.add(serverApi);
        return all;
    }
}
