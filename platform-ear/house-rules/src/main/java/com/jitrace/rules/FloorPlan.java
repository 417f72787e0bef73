package com.jitrace.rules;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The layers and bans of a module, as listed in its {@code floor-plan.txt}. Cycles between packages are always refused. The plan and its messages
 * call a package a room.
 *
 * <pre>
 * root com.jitrace.chain            the package that contains all others; their names are relative to it
 * layer entry merkle                families of packages (the first parts of their names) that use no family of a later layer
 * ban entry merkle : jakarta. java.net.      prefixes of classes that these packages must not use; * = every package
 * </pre>
 */
public final class FloorPlan {
    private static final Set<String> DUMPING_GROUNDS =
            Set.of("util", "utils", "common", "commons", "helper", "helpers", "manager", "managers", "impl", "misc");

    private final String root;
    private final List<Ban> bans = new ArrayList<>();
    private final List<Set<String>> layers = new ArrayList<>();

    private record Ban(Set<String> rooms, List<String> prefixes) {}

    private FloorPlan(String root) {
        this.root = root;
    }

    /** Reads a plan; throws an IllegalArgumentException that names the first invalid line. */
    public static FloorPlan read(Path file) throws IOException {
        return parse(Files.readAllLines(file, StandardCharsets.UTF_8));
    }

    static FloorPlan parse(List<String> lines) {
        FloorPlan plan = null;
        for (String raw : lines) {
            String line = raw.replaceFirst("#.*", "").trim();
            if (line.isEmpty()) {
                continue;
            }
            if (line.startsWith("root ")) {
                plan = new FloorPlan(line.substring(5).trim());
            } else if (plan == null) {
                throw new IllegalArgumentException("the floor plan must start with a root line, not: " + line);
            } else {
                plan.add(line);
            }
        }
        if (plan == null) {
            throw new IllegalArgumentException("the floor plan is empty");
        }
        return plan;
    }

    private void add(String line) {
        if (line.startsWith("layer ")) {
            layers.add(words(line.substring(6)));
            return;
        }
        if (line.startsWith("ban ")) {
            String[] halves = line.substring(4).split(":", 2);
            if (halves.length != 2) {
                throw new IllegalArgumentException("a ban needs rooms, a colon and prefixes: " + line);
            }
            bans.add(new Ban(words(halves[0]), List.copyOf(words(halves[1]))));
            return;
        }
        throw new IllegalArgumentException("neither root, layer nor ban: " + line);
    }

    private static Set<String> words(String text) {
        return text.isBlank() ? Set.of() : new TreeSet<>(List.of(text.trim().split("\\s+")));
    }

    /** All differences between the plan and the compiled classes and package-info files of a module; empty if there are none. */
    public List<String> differences(Path classes, Path sources) {
        JavaClasses building = CompiledClasses.in(classes);
        List<String> found = new ArrayList<>();
        Map<String, Set<String>> used = new TreeMap<>();
        QueryTexts queries = QueryTexts.of(building, sources);
        twice(building, found);
        for (JavaClass c : building) {
            if (c.getSimpleName().equals("package-info")) {
                continue;
            }
            String room = roomOf(c.getPackageName());
            if (room == null) {
                found.add(c.getName() + " stands outside " + root);
                continue;
            }
            used.computeIfAbsent(room, r -> new TreeSet<>()).addAll(enteredBy(c, room, queries, found));
        }
        checkBannedRoomsExist(used.keySet(), found);
        used.keySet().forEach(room -> sign(room, sources, found));
        cycles(used, found);
        if (!layers.isEmpty()) {
            used.keySet().stream()
                    .filter(room -> layerOf(room) < 0)
                    .forEach(room -> found.add("room " + room + " is in no layer"));
        }
        return found;
    }

    private Set<String> enteredBy(JavaClass c, String room, QueryTexts queries, List<String> found) {
        Set<String> entered = new TreeSet<>();
        for (JavaClass entity : queries.entitiesNamedBy(c)) {
            String other = roomOf(entity.getPackageName());
            if (other != null && !other.equals(room)) {
                entered.add(other);
                checkLayers(room, other, "a query of " + c.getName() + " names " + entity.getSimpleName(), found);
            }
        }
        for (Dependency d : c.getDirectDependenciesFromSelf()) {
            JavaClass target = d.getTargetClass().getBaseComponentType();
            String other = roomOf(target.getPackageName());
            if (other != null && !other.equals(room)) {
                entered.add(other);
                checkLayers(room, other, d.getDescription(), found);
            }
            for (Ban ban : bans) {
                if ((ban.rooms.contains("*") || ban.rooms.contains(room))
                        && ban.prefixes.stream().anyMatch(target.getFullName()::startsWith)) {
                    found.add("room " + room + " may not touch " + target.getFullName() + ": " + d.getDescription());
                }
            }
        }
        return entered;
    }

    /** Refuses two classes with the same simple name, so that a search for a name finds one class. */
    private static void twice(JavaClasses building, List<String> found) {
        Map<String, Set<String>> byName = new TreeMap<>();
        for (JavaClass c : building) {
            if (c.isTopLevelClass() && !c.getSimpleName().equals("package-info")) {
                byName.computeIfAbsent(c.getSimpleName(), name -> new TreeSet<>())
                        .add(c.getName());
            }
        }
        byName.forEach((name, classes) -> {
            if (classes.size() > 1) {
                found.add("two classes are called " + name + ": " + String.join(", ", classes));
            }
        });
    }

    /** A ban on a misspelt or renamed room would match nothing. */
    private void checkBannedRoomsExist(Set<String> rooms, List<String> found) {
        for (Ban ban : bans) {
            ban.rooms.stream()
                    .filter(room -> !room.equals("*") && !rooms.contains(room))
                    .forEach(room -> found.add("a ban names room " + room + ", which is not built"));
        }
    }

    private void checkLayers(String room, String entered, String place, List<String> found) {
        int own = layerOf(room);
        if (own >= 0 && layerOf(entered) > own) {
            found.add("room " + room + " enters " + entered + ", which is in a later layer: " + place);
        }
    }

    /** From 0; -1 if no layer has the room's family. */
    private int layerOf(String room) {
        String family = room.split("\\.", 2)[0];
        return IntStream.range(0, layers.size())
                .filter(i -> layers.get(i).contains(family))
                .findFirst()
                .orElse(-1);
    }

    private void sign(String room, Path sources, List<String> found) {
        for (String part : room.split("\\.")) {
            if (DUMPING_GROUNDS.contains(part)) {
                found.add("room " + room + " is a dumping ground: divide it by meaning");
            }
        }
        String name = room.equals(".") ? root : root + "." + room;
        Path sign = sources.resolve(name.replace('.', '/')).resolve("package-info.java");
        try {
            String text = Files.exists(sign) ? Files.readString(sign) : "";
            if (!text.contains("/**") || !text.contains("<b>") || !text.contains("@NullMarked")) {
                found.add("room " + room
                        + " has no sign: package-info.java needs a sentence, its <b>stop</b> and @NullMarked");
            }
        } catch (IOException e) {
            found.add("sign of room " + room + " is unreadable: " + e.getMessage());
        }
    }

    private static void cycles(Map<String, Set<String>> used, List<String> found) {
        for (String start : used.keySet()) {
            Set<String> seen = new TreeSet<>();
            List<String> open = new ArrayList<>(used.get(start));
            while (!open.isEmpty()) {
                String next = open.remove(open.size() - 1);
                if (next.equals(start)) {
                    found.add("room " + start + " is part of a cycle");
                    break;
                }
                if (seen.add(next)) {
                    open.addAll(used.getOrDefault(next, Set.of()));
                }
            }
        }
    }

    private @org.jspecify.annotations.Nullable String roomOf(String packageName) {
        if (packageName.equals(root)) {
            return ".";
        }
        return packageName.startsWith(root + ".") ? packageName.substring(root.length() + 1) : null;
    }
}
