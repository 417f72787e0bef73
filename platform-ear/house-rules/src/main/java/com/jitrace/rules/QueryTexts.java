package com.jitrace.rules;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The entities that the query texts of a class name. They are dependencies like imports, but the compiler does not see them. */
record QueryTexts(Map<String, JavaClass> entities, Path sources) {
    private static final String ENTITY = "jakarta.persistence.Entity";
    static final Pattern LITERAL = Pattern.compile("\"\"\"(.*?)\"\"\"|\"((?:[^\"\\\\\n]|\\\\.)*+)\"", Pattern.DOTALL);
    /** An entity's name follows a keyword, or a comma in a list that began with one. */
    private static final Pattern NAMED =
            Pattern.compile("(?:\\b(?:from|join|update|into|delete)\\s+|,\\s*)([A-Z]\\w*)\\b(?!\\s*\\()");

    static QueryTexts of(JavaClasses building, Path sources) {
        Map<String, JavaClass> entities = new HashMap<>();
        for (JavaClass c : building) {
            if (c.isAnnotatedWith(ENTITY)) {
                entities.put(c.getSimpleName(), c);
            }
        }
        return new QueryTexts(entities, sources);
    }

    /** The entities in the source file of a top-level class; nested classes are in the same file. */
    Set<JavaClass> entitiesNamedBy(JavaClass c) {
        Path file = sources.resolve(c.getName().replace('.', '/') + ".java");
        if (entities.isEmpty() || !Files.exists(file)) {
            return Set.of();
        }
        Set<JavaClass> named = new HashSet<>();
        try {
            Matcher literal = LITERAL.matcher(Files.readString(file));
            while (literal.find()) {
                Matcher name = NAMED.matcher(literal.group());
                while (name.find()) {
                    JavaClass entity = entities.get(name.group(1));
                    if (entity != null) {
                        named.add(entity);
                    }
                }
            }
            return named;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
