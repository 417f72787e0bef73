package com.jitrace.rules;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks who names and changes tables. A table belongs to the package that declares it as a {@code DatabaseTable}, and to that package's area, which is
 * the first part of its name.
 */
public final class TableOwners {
    private static final String READ_MODEL_AREA = "sync";
    private static final String READ_MODEL_PREFIX = "rm_";
    private static final Pattern DECLARED = Pattern.compile("DatabaseTable\\s*\\.of\\w+\\(\\s*\"(\\w+)\"");
    private static final Pattern WORD = Pattern.compile("\\w+");
    private static final Pattern CHANGED =
            Pattern.compile("\\b(?:INTO|(?<!KEY )UPDATE|DELETE (?:\\w+ )?FROM)\\s+(\\w+)");

    private record Source(String packageName, String text) {
        String area() {
            return packageName.split("\\.", 2)[0];
        }

        Stream<String> found(Pattern pattern) {
            return QueryTexts.LITERAL
                    .matcher(text)
                    .results()
                    .flatMap(literal -> pattern.matcher(literal.group()).results())
                    .map(name -> name.group(name.groupCount()));
        }
    }

    private TableOwners() {}

    /**
     * Uses of the read model's tables outside {@code sync}, and changes of a table outside its owner's area; empty if there are none.
     *
     * @param roots the source folders to which the names of packages are relative
     */
    public static List<String> violations(List<Path> roots) throws IOException {
        List<Source> sources = sources(roots);
        Map<String, Source> owners = new HashMap<>();
        for (Source source : sources) {
            DECLARED.matcher(source.text()).results().forEach(table -> owners.put(table.group(1), source));
        }
        Set<String> found = new TreeSet<>();
        for (Source source : sources) {
            if (!source.area().equals(READ_MODEL_AREA)) {
                source.found(WORD)
                        .filter(word -> word.startsWith(READ_MODEL_PREFIX) && owners.containsKey(word))
                        .forEach(table ->
                                found.add(source.packageName() + " names " + table + ": ask a query class of sync"));
            }
            source.found(CHANGED)
                    .forEach(table -> Optional.ofNullable(owners.get(table))
                            .filter(owner -> !owner.area().equals(source.area()))
                            .ifPresent(owner -> found.add(source.packageName() + " changes " + table
                                    + ": call a repository of " + owner.packageName())));
        }
        return List.copyOf(found);
    }

    private static List<Source> sources(List<Path> roots) throws IOException {
        List<Source> sources = new ArrayList<>();
        for (Path root : roots) {
            try (Stream<Path> all = Files.walk(root)) {
                for (Path file :
                        all.filter(one -> one.toString().endsWith(".java")).toList()) {
                    sources.add(new Source(packageOf(root.relativize(file)), Files.readString(file)));
                }
            }
        }
        return sources;
    }

    private static String packageOf(Path file) {
        Path folder = file.getParent();
        return folder == null
                ? "."
                : folder.toString().replace(file.getFileSystem().getSeparator(), ".");
    }
}
